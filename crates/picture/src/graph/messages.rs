//! Messages on their ways. An arrow is solid as far as its message has come, and a lost one ends in
//! a cross.
//!
//! A filled cross lies at the wall, the cut or the crashed node. At a step, a hollow cross says
//! that the path ahead is blocked.

use super::flights::{CROSS_RADIUS, Fate, Flight};
use crate::base::canvas::Canvas;
use crate::base::geometry::Rect;
use crate::base::shapes::{Colour, Paint, Role, Subject};

/// The width of the arrow of a message that a step points at.
const POINTED_WIDTH: f32 = 3.0;

/// The arrows and dots, which pass behind the nodes.
pub(crate) fn draw_ways(canvas: &mut Canvas, flights: &[Flight], is_at_step: bool) {
    // At a step, and if it is bold, the head of an arrow is the message, whose dot lies behind it.
    let is_head = |it: &&Flight| (is_at_step || it.is_pointed) && it.has_arrow;
    for flight in flights.iter().filter(is_head) {
        draw_dot(canvas, flight, 6.0, 2.0);
    }
    for flight in flights.iter().filter(|it| it.has_arrow) {
        let Flight { way, route, progress, end, fate, .. } = flight;
        canvas.begin(Subject::Link(way.0, way.1));
        let (colour, width) = match (flight.is_pointed, flight.is_quiet) {
            (true, true) if !is_at_step => (flight.colour, 1.8),
            (true, _) => (flight.colour, POINTED_WIDTH),
            (_, true) => (Colour::Quiet, 1.0),
            _ => (flight.colour, 1.8),
        };
        let (come, is_lost) = (route.until(*progress), *fate == Fate::Lost);
        let is_doomed = flight.is_blocked || flight.is_in_vain;
        if !matches!(fate, Fate::Arrived(_)) {
            // A loss on the way still shows for whom the message was, unless that is blocked.
            let is_open = is_lost && !is_doomed;
            let ahead = if is_lost { Colour::Quiet } else { colour };
            let whole = route.until(if is_open { 1.0 } else { *end });
            let paint = Paint::line(ahead, (width / 2.0).max(1.0)).dashed_if(true);
            // Callouts do not move out of the way of every heartbeat.
            let is_passing = flight.is_quiet && !(flight.is_pointed || is_at_step);
            let paint = if is_passing { paint.with_role(Role::Rule) } else { paint };
            // The label of a moving message hides its head, so the way ahead shows its direction.
            match flight.is_pointed && !(is_at_step || is_lost || is_doomed) {
                true => canvas.arrow(&whole, paint),
                false => canvas.path(whole, paint),
            }
        }
        match is_lost {
            true => canvas.path(come, Paint::line(colour, width)),
            false => canvas.arrow(&come, Paint::line(colour, width)),
        }
        if is_lost || (is_doomed && (is_at_step || flight.is_pointed)) {
            let cross = route.at(if is_lost { *progress } else { *end });
            canvas.cross(cross, CROSS_RADIUS, is_lost);
            canvas.taken.push(Rect::of(cross).grown(CROSS_RADIUS));
        }
        if is_at_step || flight.is_pointed {
            canvas.keep_clear(&route.until(*end));
        }
    }
    for flight in flights.iter().filter(|it| !is_head(it)) {
        draw_dot(canvas, flight, 0.0, 4.0);
    }
}

fn draw_dot(canvas: &mut Canvas, flight: &Flight, back: f32, radius: f32) {
    let Flight { subject: Subject::Message(_), route, progress, .. } = flight else { return };
    canvas.begin(flight.subject);
    if flight.has_arrow && flight.fate == Fate::Lost {
        return canvas.cross(route.at(*progress), CROSS_RADIUS, true);
    }
    let dot = route.at(progress - back / route.length().max(1.0));
    canvas.disc(dot, radius, Paint::area(flight.colour));
}
