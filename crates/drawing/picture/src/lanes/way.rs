//! One arrow between two lanes, and its geometry. Messages and clients both have such arrows.

use crate::base::canvas::Canvas;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Subject};
use crate::input::shown_run::ShownRun;
use crate::input::target::{Part, Target};
use crate::signs::LOSS_RADIUS;
use faultline_kernel::MessageKind;

/// An arrow in its place.
pub(super) struct Way {
    pub(super) link: Subject,
    /// Its message if that is in flight and not in a graph as well, or else its link.
    pub(super) subject: Subject,
    /// The event that sent its message.
    pub(super) sent_by: Option<u32>,
    pub(super) ends: [Point; 2],
    pub(super) colour: Colour,
    /// What it says, and then the same in fewer words.
    pub(super) words: Vec<String>,
    /// The kind of its message. What clients ask and are told has none.
    pub(super) kind: Option<&'static MessageKind>,
    pub(super) state: State,
    pub(super) width: f32,
    /// Whether it was sent before the left edge, where it begins on the lane of its sender.
    pub(super) is_cut_off: bool,
    /// Whether the step points at it, or it has led to what has just happened.
    pub(super) is_pointed: bool,
    /// Whether it recedes: it had ended at the step before, or it is routine beside an incident.
    pub(super) is_old: bool,
}

#[derive(PartialEq)]
pub(super) enum State {
    Arrived,
    /// It has arrived, and the protocol has chosen its words.
    Described,
    Lost,
    /// It has come as far as the line "now". Without an arrow it is a dot on a faint line.
    Flying {
        now: f32,
        has_arrow: bool,
        has_dot: bool,
        is_held: bool,
    },
}

impl Way {
    /// An arrow without words.
    pub(super) fn new(link: Subject, ends: [Point; 2], colour: Colour, state: State) -> Self {
        let (is_cut_off, is_pointed, is_old) = (false, false, false);
        let (subject, words, kind, width) = (link, Vec::new(), None, 0.0);
        Self {
            link,
            subject,
            sent_by: None,
            ends,
            colour,
            words,
            kind,
            state,
            width,
            is_cut_off,
            is_pointed,
            is_old,
        }
    }

    pub(super) fn length(&self) -> f32 {
        (self.ends[1] - self.ends[0]).length().max(1.0)
    }

    /// Its point at a share of its way.
    pub(super) fn at(&self, share: f32) -> Point {
        self.ends[0].towards(self.ends[1], share)
    }

    /// Whether it enters a rectangle. Most are at another time, which is quick to see.
    pub(super) fn crosses(&self, rect: Rect) -> bool {
        let [from, to] = self.ends;
        from.x.max(to.x) > rect.left && from.x.min(to.x) < rect.right && rect.is_crossed(from, to)
    }

    /// The share of its way that its message has come.
    pub(super) fn share_come(&self) -> f32 {
        let State::Flying { now, .. } = self.state else { return 1.0 };
        ((now - self.ends[0].x) / (self.ends[1].x - self.ends[0].x).max(0.001)).clamp(0.0, 1.0)
    }

    /// Its head or its cross.
    pub(super) fn head(&self) -> Rect {
        match self.state {
            State::Lost => Rect::around(self.ends[1], Point::default()).grown(LOSS_RADIUS - 1.0),
            _ => Rect::around(self.at(1.0 - 7.0 / self.length()), Point::new(6.0, 6.0)),
        }
    }

    /// Whether its message is a dot. At a step, when nothing moves, an arrow needs none.
    pub(super) fn has_dot(&self) -> bool {
        matches!(self.state, State::Flying { has_dot: true, .. })
    }

    /// Begins a mark of it, which recedes if it is old.
    pub(super) fn begin(&self, canvas: &mut Canvas, subject: Subject) {
        canvas.begin_message(subject, self.sent_by);
        if let Some(mark) = canvas.picture.marks.last_mut() {
            mark.is_dimmed = self.is_old;
        }
    }

    /// Those of its words by which a target names it.
    pub(super) fn words_named_by(&self, run: &ShownRun<'_>, target: Target<'_>) -> Option<&String> {
        let is_on_link = matches!(self.subject, Subject::Link(..) | Subject::Client(_));
        let is_in_part = match (target.part, self.link) {
            (Part::Way(_), Subject::Link(from, to)) => target.part.has_way((from, to)),
            (Part::Figure(Some(node)), Subject::Link(from, _)) => is_on_link && node == from,
            (Part::Figure(None), _) => is_on_link,
            _ => false,
        };
        let is_deep = matches!(target.part, Part::Way(_));
        self.words.iter().find(|words| is_in_part && run.is_named(&target, words, is_deep))
    }

    pub(super) fn is_lost(&self) -> bool {
        self.state == State::Lost
    }

    pub(super) fn is_flying(&self) -> bool {
        matches!(self.state, State::Flying { .. })
    }

    pub(super) fn is_routine(&self) -> bool {
        self.kind.is_some_and(|kind| kind.routine)
    }
}
