//! The map of concepts and their pages, as an address names them.

use crate::browser::loader;

/// Whether a concept opens with its run unless the link asks for its graph. That is so in a frame
/// and with options of the run, because the host's messages and the options need one.
fn prefers_run() -> bool {
    // Native tests have no loader.
    cfg!(target_family = "wasm") && !loader::has_first_screen()
}

/// What an address shows instead of the lab.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ConceptsPage {
    /// The map of all concepts.
    Map,
    /// The page of the concept with this id, or a region of the map. It may not exist.
    Concept(String),
    /// The page of a concept with its run or its diagram in the place of its graph.
    Example(String),
    /// The page of a concept at a sentence that *Find* has quoted. Its address lacks the sentence.
    Passage { concept: &'static str, sentence: &'static str },
    /// A page about courses, which `course/` draws. [`super::course_place`] says which.
    Course,
}

impl ConceptsPage {
    /// The place that the fragment of an address names, if it does.
    pub(crate) fn in_fragment(fragment: &str) -> Option<Self> {
        Self::read(fragment, prefers_run())
    }

    fn read(fragment: &str, prefers_run: bool) -> Option<Self> {
        match fragment.split_once('=') {
            None if fragment == "map" => Some(Self::Map),
            Some(("c", rest)) => Some(match rest.split_once('&') {
                Some((id, "run")) => Self::Example(id.to_owned()),
                Some((id, "graph")) => Self::Concept(id.to_owned()),
                _ if prefers_run => Self::Example(rest.to_owned()),
                _ => Self::Concept(rest.to_owned()),
            }),
            _ => None,
        }
    }

    /// The fragment of a link to it.
    pub(crate) fn fragment(&self) -> String {
        self.write(prefers_run())
    }

    fn write(&self, prefers_run: bool) -> String {
        match self {
            Self::Map => "map".to_owned(),
            Self::Concept(id) if prefers_run => ["c=", id, "&graph"].concat(),
            Self::Example(id) if !prefers_run => ["c=", id, "&run"].concat(),
            Self::Concept(id) | Self::Example(id) => ["c=", id].concat(),
            Self::Passage { concept, .. } => ["c=", concept].concat(),
            Self::Course => super::course_place::COURSES_LINK.to_owned(),
        }
    }

    /// The id of its concept or region.
    pub(crate) fn id(&self) -> Option<&str> {
        match self {
            Self::Map | Self::Course => None,
            Self::Concept(id) | Self::Example(id) => Some(id),
            Self::Passage { concept, .. } => Some(concept),
        }
    }

    /// Whether it shows a concept's run or diagram in the place of its graph.
    pub(crate) fn is_example(&self) -> bool {
        matches!(self, Self::Example(_)) || matches!(self, Self::Passage { .. }) && prefers_run()
    }
}

/// The address of a concept's page.
pub(crate) fn link(id: &str) -> String {
    ["#c=", id].concat()
}

/// The address of a concept's graph.
pub(crate) fn graph_link(id: &str) -> String {
    ["#", &ConceptsPage::Concept(id.to_owned()).fragment()].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_names_the_map_a_concept_or_a_run() {
        let concept = ConceptsPage::Concept("quorum".to_owned());
        assert_eq!(ConceptsPage::in_fragment("map"), Some(ConceptsPage::Map));
        assert_eq!(ConceptsPage::in_fragment("c=quorum"), Some(concept.clone()));
        for run in ["", "p=raft&scene=first-leader", "s1=abc", "map=1", "scene=c"] {
            assert_eq!(ConceptsPage::in_fragment(run), None, "{run}");
        }
        for place in [ConceptsPage::Map, concept, ConceptsPage::Example("quorum".to_owned())] {
            for prefers_run in [true, false] {
                let read = ConceptsPage::read(&place.write(prefers_run), prefers_run);
                assert_eq!(read.as_ref(), Some(&place));
            }
        }
    }

    #[test]
    fn a_passage_has_the_plain_address_of_its_concept() {
        let passage = ConceptsPage::Passage { concept: "quorum", sentence: "Five friends" };
        assert_eq!([true, false].map(|prefers_run| passage.write(prefers_run)), ["c=quorum"; 2]);
        assert_eq!(passage.id(), Some("quorum"));
    }
}
