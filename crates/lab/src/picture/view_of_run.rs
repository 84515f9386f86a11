//! A moment of a run as the layout reads it: its scene, and the protocol's illustration in words
//! and colours.

use super::shapes::{COLOUR_NAMES, Colour};
use crate::base::scene::Scene;
use crate::catalogue::words::{self, TextArgument};
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::illustration::{Illustration, PastNote, Phrase, Tint};
use faultline_kernel::{NodeId, ProtocolInfo, Value};
use faultline_sim::EventKind;
use std::collections::BTreeSet;

/// How many notes a protocol gets to see at most: the latest ones.
const PAST_NOTES_MAX: usize = 4_096;

pub(super) struct ViewOfRun<'a> {
    pub(super) about: &'static ProtocolInfo,
    pub(super) play: &'a ScenarioRun,
    pub(super) scene: &'a Scene,
    pub(super) illustration: Illustration,
}

impl<'a> ViewOfRun<'a> {
    pub(super) fn new(play: &'a ScenarioRun, scene: &'a Scene) -> Self {
        let past = |kinds: &[u8], known| past_notes(play, scene.moment.events, kinds, known);
        let illustration = play.run.view().illustrate(&past);
        Self { about: play.protocol.about, play, scene, illustration }
    }

    /// A phrase in words. One without a text is its whole id, which the tests look for.
    pub(super) fn say(&self, phrase: &Phrase) -> String {
        let Some(id) = phrase.id else {
            let value = phrase.args.first().map_or(Value::Nothing, |(_, value)| *value);
            return crate::run::event_text::value(self.about, value);
        };
        let parts = [self.about.id, "picture", id];
        self.say_if_known(&parts, &phrase.args).unwrap_or_else(|| parts.join("-"))
    }

    /// The text whose id has these parts, if there is one.
    pub(super) fn say_if_known(&self, parts: &[&str], values: &[(&str, Value)]) -> Option<String> {
        let argument = |value| TextArgument::value(self.about.id, value);
        let arguments: Vec<_> = values.iter().map(|(name, it)| (*name, argument(*it))).collect();
        words::id(parts).map(|id| words::say(id, &arguments))
    }

    /// What a node is called.
    pub(super) fn name(&self, node: NodeId) -> String {
        let name = self.illustration.cards.get(node.index()).and_then(|card| card.name.as_ref());
        name.map_or_else(|| node.to_string(), |name| self.say(name))
    }
}

fn past_notes(play: &ScenarioRun, events: u32, kinds: &[u8], known: bool) -> Vec<PastNote> {
    let log = play.run.log();
    let records = (0..events).rev().filter_map(|event| log.get(event));
    // A handler's notes and messages have the same cause, however long the messages wait.
    let sends = records.clone().filter(|it| known && it.kind() == EventKind::Send);
    let causes: BTreeSet<_> = sends.map(|it| it.caused_by()).collect();
    let wanted = records.filter(|it| it.kind() == EventKind::Note && kinds.contains(&it.subkind()));
    let wanted = wanted.filter(|it| !known || causes.contains(&it.caused_by()));
    let notes = wanted.filter_map(|it| Some((it.time, it.node_id()?, *log.note(it)?)));
    let mut notes: Vec<PastNote> = notes.take(PAST_NOTES_MAX).collect();
    notes.reverse();
    notes
}

/// The colour of a tint, if it has one.
pub(super) fn colour_of(tint: Tint) -> Option<Colour> {
    match tint {
        Tint::Hue(number) => Some(Colour::Hue((number % 6) as u8)),
        Tint::Of(Value::Label(text)) => {
            let mut names = (0..).zip(COLOUR_NAMES);
            names.find(|(_, name)| *name == text.as_str()).map(|(index, _)| Colour::Named(index))
        }
        _ => None,
    }
}
