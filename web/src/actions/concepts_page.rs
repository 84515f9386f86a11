//! The map of concepts and their pages, as an address names them.

/// What an address shows instead of the lab.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ConceptsPage {
    /// The map of all concepts.
    Map,
    /// The page of the concept with this id, or a region of the map. It may not exist.
    Concept(String),
    /// The page of a concept with its run or its diagram in the place of its graph.
    Example(String),
    /// A page about courses, which `course/` draws. [`super::course_place`] says which.
    Course,
}

impl ConceptsPage {
    /// The place that the fragment of an address names, if it does.
    pub(crate) fn in_fragment(fragment: &str) -> Option<Self> {
        match fragment.split_once('=') {
            None if fragment == "map" => Some(Self::Map),
            Some(("c", rest)) => Some(match rest.strip_suffix("&run") {
                Some(id) => Self::Example(id.to_owned()),
                None => Self::Concept(rest.to_owned()),
            }),
            _ => None,
        }
    }

    /// The fragment of a link to it.
    pub(crate) fn fragment(&self) -> String {
        match self {
            Self::Map => "map".to_owned(),
            Self::Concept(id) => ["c=", id].concat(),
            Self::Example(id) => ["c=", id, "&run"].concat(),
            Self::Course => super::course_place::COURSES_LINK.to_owned(),
        }
    }
}

/// The address of a concept's page.
pub(crate) fn link(id: &str) -> String {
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
            assert_eq!(ConceptsPage::in_fragment(&place.fragment()), Some(place));
        }
    }
}
