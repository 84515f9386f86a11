//! A moment of a run as the layout reads it: its scene, and the protocol's illustration in words
//! and colours.

use super::direction::Direction;
use super::figure::{Drawn, LaterParts, PictureKit};
use super::shapes::{COLOUR_NAMES, Colour};
use crate::base::scene::Scene;
use crate::catalogue::protocol_catalogue::{self, LoadableProtocol};
use crate::catalogue::words::{self, TextArgument};
use crate::run::past_of_run::PastOfRun;
use crate::run::scenario_run::ScenarioRun;
use crate::run::view_subject;
use faultline_kernel::illustration::{Illustration, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, ProtocolInfo, Time, Value};
use std::any::Any;

pub(crate) struct ViewOfRun<'a> {
    pub(super) about: &'static ProtocolInfo,
    pub(super) play: &'a ScenarioRun,
    pub(super) scene: &'a Scene,
    pub(super) illustration: Illustration,
    /// The event of the last violation of what was promised.
    pub(super) violation: Option<u32>,
    /// A table has none.
    pub(super) direction: Option<Direction<'a>>,
    pub(super) focus: &'a str,
    kit: Option<&'static PictureKit>,
}

impl<'a> ViewOfRun<'a> {
    pub(super) fn new(play: &'a ScenarioRun, scene: &'a Scene, direction: Direction<'a>) -> Self {
        let (about, events) = (play.protocol.about, scene.moment.events);
        let (focus, hints) = direction.view_and_hints();
        let subject = view_subject::of(play, events, &hints);
        let past = PastOfRun { play, events, subject: &subject };
        let bundle = protocol_catalogue::entry(about.id).and_then(LoadableProtocol::bundle);
        let by = bundle.and_then(|bundle| bundle.illustrator);
        let mut illustration = play.run.view().illustrate_by(by, scene.moment.time, &past, focus);
        view_subject::bring_into(&mut illustration, &subject);
        let kit = bundle.and_then(|bundle| <dyn Any>::downcast_ref(bundle.picture_kit));
        Self { about, play, scene, illustration, violation: None, direction: None, focus, kit }
    }

    /// Whether a step points at the picture.
    pub(super) fn is_pointed_at(&self) -> bool {
        self.direction.is_some_and(|it| it.pointer.is_some())
    }

    /// Whether a violation is only a banner, since the steps of a story mark what shows it.
    pub(super) fn has_banner(&self) -> bool {
        self.direction.is_some_and(|it| it.is_followed)
    }

    /// Whether there is a violation that no earlier step has shown.
    pub(super) fn is_violation_new(&self) -> bool {
        let steps = self.direction.map_or(&[][..], |it| &it.scenario.steps);
        self.violation.and_then(|event| self.play.run.log().get(event)).is_some_and(|record| {
            !steps.iter().any(|step| (record.time..self.scene.moment.time).contains(&step.at_us))
        })
    }

    /// Whether the properties were promised for what a node did at a time.
    pub(super) fn is_promised(&self, time: Time, node: Option<NodeId>) -> bool {
        !node.is_some_and(|node| self.illustration.unpromised.contains(&(time, node)))
    }

    /// The protocol's figure, if it has one.
    pub(super) fn figure(&self) -> Option<&dyn Drawn> {
        (self.kit?.figure)(self.illustration.figure.as_ref()?)
    }

    pub(super) fn later_parts(&self) -> Option<&'static LaterParts> {
        self.kit?.later_parts
    }

    /// The elements of a sign.
    pub(super) fn sign(&self, sign: Sign) -> &'static str {
        let own = self.kit.and_then(|kit| kit.signs.iter().find(|(name, _)| *name == sign.name()));
        let shared = if sign == Sign::CROWN { icondata_lu::LuCrown } else { icondata_lu::LuServer };
        own.map_or(shared, |(_, icon)| icon).data
    }

    /// A phrase in words.
    pub(super) fn say(&self, phrase: &Phrase) -> String {
        self.play.names().say(self.about.id, phrase)
    }

    /// The text whose id has these parts, if there is one.
    pub(super) fn say_if_known(&self, parts: &[&str], values: &[(&str, Value)]) -> Option<String> {
        let id = words::id(parts)?;
        let arguments: Vec<_> = values.iter().map(|it| (it.0, self.argument(it.1))).collect();
        Some(words::say(id, &arguments))
    }

    fn argument(&self, value: Value) -> TextArgument {
        self.play.names().argument(self.about.id, value)
    }

    /// What a node is called.
    pub(super) fn name(&self, node: NodeId) -> String {
        self.play.names().of(node)
    }
}

/// The colour of a tint, if it has one.
pub(super) fn colour_of(tint: Tint) -> Option<Colour> {
    match tint {
        Tint::Hue(number) => Some(Colour::Hue((number % 6) as u8)),
        Tint::Of(Value::Label(text)) => {
            let mut names = (0..).zip(COLOUR_NAMES);
            names.find(|(_, name)| *name == text.as_str()).map(|(index, _)| Colour::Named(index))
        }
        Tint::Good => Some(Colour::Good),
        Tint::Warning => Some(Colour::Warning),
        Tint::Quiet => Some(Colour::Quiet),
        _ => None,
    }
}
