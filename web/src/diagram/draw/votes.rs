//! The votes of a candidate above it: a dot for each possible vote, or their number if there is no
//! space for so many.

use super::{add_element, move_to, set, set_number};
use crate::base::lab::VoteCount;
use crate::diagram::geometry::Point;
use core::f32::consts::PI;
use web_sys::Element;

/// The distance between two dots on their arc, in pixels.
const DOT_SPACING: f32 = 14.0;
/// With less distance than this they could not be told apart.
const DOT_SPACING_MIN: f32 = 4.0;
/// The gap after the dots that make a quorum, in pixels.
const QUORUM_GAP: f32 = 7.0;

/// Half the width of a crown and a gap, in pixels.
const CROWN: f32 = 30.0;

/// Draws the votes into `group`, on an arc with this radius: first yes, then undecided, then no.
/// Above a leader the crown is at the top, and the dots end to the left of it.
pub(crate) fn draw(group: &Element, vote_count: Option<&VoteCount>, radius: f32, crowned: bool) {
    group.set_text_content(None);
    let Some(vote_count) = vote_count else { return };
    let of = vote_count.of as usize;
    let step = DOT_SPACING.min(radius * 2.6 / (of.max(1)) as f32);
    if step < DOT_SPACING_MIN {
        // The crown says enough.
        if !crowned {
            let count = add_element(group, "text", "vote-count");
            set_number(&count, "y", -radius);
            let [yes, enough] = [vote_count.yes.len(), vote_count.enough as usize];
            count.set_text_content(Some(&[&yes.to_string(), "/", &enough.to_string()].concat()));
        }
        return;
    }
    let length = step * of.saturating_sub(1) as f32 + QUORUM_GAP;
    let start = if crowned {
        -PI / 2.0 - (CROWN + length) / radius
    } else {
        -PI * 0.56 - length / radius / 2.0
    };
    let mut along = 0.0;
    for index in 0..of {
        if index == vote_count.enough as usize {
            along += QUORUM_GAP;
        }
        let place = Point::from_angle(start + along / radius) * radius;
        along += step;
        let kind = if index < vote_count.yes.len() {
            "yes"
        } else if index >= of.saturating_sub(vote_count.no.len()) {
            "no"
        } else {
            "asked"
        };
        let dot = add_element(group, "g", &["vote ", kind].concat());
        move_to(&dot, place);
        let disc = add_element(&dot, "circle", "");
        set_number(&disc, "r", (step * 0.36).min(5.0));
        if kind == "no" {
            set(&add_element(&dot, "path", ""), "d", "M-2.5-2.5l5 5m0-5l-5 5");
        }
    }
}
