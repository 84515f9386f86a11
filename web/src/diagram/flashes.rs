//! A text of a node flashes when an event changes it.

use crate::diagram::geometry::Rect;
use crate::diagram::svg_element::{KeptElement, rect_attributes};
use faultline_lab::picture::{CardPart, Mark, Picture, Shape, Subject};
use gloo::timers::callback::Timeout;
use web_sys::Element;

/// How long a flash lasts, in milliseconds. `handling.css` has the same time.
const DURATION_MS: u32 = 700;
/// With more nodes, or more changes at once, flashes would only be noise.
const NODES_MAX: usize = 64;
const FLASHES_MAX: usize = 12;

/// What has happened between two pictures of a run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    /// Only time has passed.
    Time,
    /// At least one event has happened.
    Events,
}

/// The flashes of one run. Dropping this removes them.
#[derive(Default)]
pub(crate) struct Flashes {
    /// The texts, without their digits, that change as time passes. They never flash.
    clocks: Vec<String>,
    /// Each timer owns the element of a flash.
    timers: Vec<(Rect, Timeout)>,
}

impl Flashes {
    /// Flashes the texts of nodes that `picture` has and `before` did not have.
    pub(crate) fn show(&mut self, svg: &Element, [before, picture]: [&Picture; 2], by: Progress) {
        if nodes(picture).nth(NODES_MAX).is_some() {
            return;
        }
        let mut changed = Vec::new();
        for (old, mark) in nodes(before).zip(nodes(picture)) {
            if old.subject != mark.subject {
                break;
            }
            for (rect, text) in texts(mark).filter(|text| is_new(old, mark, *text)) {
                let pattern = without_digits(text);
                let is_timer = mark.part_at(rect.centre()) == Some(CardPart::Timer);
                if is_timer || self.clocks.contains(&pattern) {
                    continue;
                }
                if by == Progress::Events {
                    changed.push(rect);
                } else if texts(old).any(|(_, text)| without_digits(text) == pattern) {
                    self.clocks.push(pattern);
                }
            }
        }
        if changed.len() <= FLASHES_MAX {
            changed.into_iter().for_each(|rect| self.flash(svg, rect));
        }
    }

    /// Ends the flashes, because their texts have moved.
    pub(crate) fn clear(&mut self) {
        self.timers.clear();
    }

    fn flash(&mut self, svg: &Element, rect: Rect) {
        self.timers.retain(|(other, _)| other.gap_to(rect) >= -1.0);
        if self.timers.len() == FLASHES_MAX {
            drop(self.timers.remove(0));
        }
        let mut attributes = rect_attributes(rect.grown(3.0), 5.0);
        attributes.push(("class", "flash".to_owned()));
        let element = KeptElement::new(svg, None, ("rect", attributes));
        self.timers.push((rect, Timeout::new(DURATION_MS, move || drop(element))));
    }
}

fn nodes(picture: &Picture) -> impl Iterator<Item = &Mark> {
    picture.marks.iter().filter(|mark| matches!(mark.subject, Subject::Node(_)))
}

fn texts(mark: &Mark) -> impl Iterator<Item = (Rect, &str)> {
    mark.shapes.iter().filter_map(|shape| match shape {
        Shape::Text(rect, text, ..) => Some((*rect, text.as_str())),
        _ => None,
    })
}

/// A text that has only moved, as entries do when a log grows, is not new.
fn is_new(old: &Mark, mark: &Mark, (rect, text): (Rect, &str)) -> bool {
    let count = |mark: &Mark| texts(mark).filter(|(_, other)| *other == text).count();
    !texts(old).any(|other| other == (rect, text)) && count(mark) > count(old)
}

fn without_digits(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_ascii_digit()).collect()
}
