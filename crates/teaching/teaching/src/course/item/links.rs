//! The item that a link opens, and the links to an item.

use super::{Item, ItemKind};
use crate::course::assignment::{Assignment, LINK_PREFIX};
use crate::course::identity::{self, MOMENT_PARAMETERS, name_of};
use faultline_scenario::base::read_json::parse;
use faultline_scenario::catalogue::protocol_catalogue::{PLAYGROUND as SCENE, STARTS, start_scene};
use faultline_scenario::sources::library;
use faultline_scenario::{Error, link, script};

impl Item {
    /// What a link opens: a tour, a story, a concept, or a scenario, whose
    /// [protocol](Self::missing_protocol) has to be loaded.
    ///
    /// # Errors
    /// What is wrong with the link.
    pub fn from_link(text: &str) -> Result<Self, Error> {
        if let Some(json) = text.strip_prefix(LINK_PREFIX) {
            return Assignment::from_value(&parse(json)?).map(Self::from);
        }
        if let Some(named) = Self::named_by_link(text) {
            return named;
        }
        let scenario = link::decode(text)?;
        let Some((link, key)) = identity::of_short_link(&link::clean(text)?, &scenario.protocol)
        else {
            return Self::own(scenario);
        };
        // It may have had only parameters that are ignored.
        Self::named_by_link(&link)
            .unwrap_or_else(|| Ok(Self { key, short_link: Some(link), ..Self::own(scenario)? }))
    }

    /// The protocol that has to be loaded before [`Self::from_link`] can read this link.
    #[must_use]
    pub fn missing_protocol(link: &str) -> Option<&'static str> {
        if link.starts_with(LINK_PREFIX) {
            return library::if_missing(faultline_scenario::guests::code::PROTOCOL, None);
        }
        library::missing_protocol(link).filter(|_| Self::named_by_link(link).is_none())
    }

    /// The item of a link that can be read without a protocol.
    pub(in crate::course) fn named_by_link(text: &str) -> Option<Result<Self, Error>> {
        if let Some(problem) = Self::problem_by_key(text) {
            return Some(problem);
        }
        let fragment = match script::check_is_link(text).and_then(|()| link::clean(text)) {
            Ok(fragment) if fragment.is_empty() => Err(Error::new("the link is empty")),
            other => other,
        };
        let fragment = match fragment {
            Ok(fragment) => fragment,
            Err(error) => return Some(Err(error)),
        };
        let is_moment = |part: &&str| MOMENT_PARAMETERS.contains(&name_of(part));
        let names_item = |part: &&str| !is_moment(part) && !link::CONCEPT_TABS.contains(part);
        let parts: Vec<&str> = fragment.split('&').filter(names_item).collect();
        let value = |name: &str| parts.iter().find_map(|part| part.strip_prefix(name));
        if let Some(id) = parts.first().and_then(|part| part.strip_prefix("tour=")) {
            return Some(Self::written_tour(id, value("chapter=").map(Into::into).as_ref()));
        }
        match (parts.len(), value("c="), value("p=").zip(value("scene="))) {
            (1, Some(concept), _) => Some(Self::concept(concept)),
            (3, _, Some((protocol, scene))) if STARTS.contains(&scene) => {
                value("goal=").map(|id| Self::goal(&format!("{protocol}/{id}")))
            }
            (2, _, Some((protocol, id))) if id != link::NO_SCENE && !STARTS.contains(&id) => {
                Some(Self::story(&format!("{protocol}/{id}")))
            }
            _ => None,
        }
    }

    /// The link that opens it outside any course, without the `#`. A problem has only its key.
    #[must_use]
    pub fn fragment(&self) -> String {
        if let Some(assignment) = self.assignment() {
            return link::encode(&assignment.scenario());
        }
        if let Some(part) = &self.tour {
            return part.fragment();
        }
        let (protocol, id) = self.key.split_once('/').unwrap_or_default();
        match (&self.own, self.kind) {
            (Some(own), _) => link::encode(own),
            (None, ItemKind::Concept) => format!("c={id}"),
            (None, ItemKind::Problem) => self.key.clone(),
            (None, ItemKind::Goal) => {
                let protocol = self.protocol().unwrap_or("");
                link::library_link(protocol, start_scene(protocol))
            }
            (None, _) => link::library_link(protocol, id),
        }
    }

    /// The link of which [`Self::from_link`] makes an item with this key in every release.
    #[must_use]
    pub fn link(&self) -> String {
        if let Some(assignment) = self.assignment() {
            return assignment.for_students().link();
        }
        match self.goal_id() {
            Some(id) => {
                format!("{}&goal={id}", link::library_link(self.protocol().unwrap_or(""), SCENE))
            }
            None => self.short_link.clone().unwrap_or_else(|| self.fragment()),
        }
    }
}
