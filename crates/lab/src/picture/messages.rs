//! Messages on their ways. Each says what it carries; where there is no space, or where another has
//! said the same, it is a dot. Requests are filled, replies hollow, and refusals grey.

use super::canvas::{Align, Canvas, PILL_HEIGHT, pill_size};
use super::flights::{Fate, Flight};
use super::font::Font;
use super::geometry::{Point, Rect};
use super::shapes::{Colour, Paint, Subject};
use crate::catalogue::words::say;
use faultline_kernel::ExchangeRole;

/// How far words may be from the true place of their message: along its way, and above or below.
const SHIFTS_ALONG: [f32; 15] =
    [0., 10., -10., 20., -20., 30., -30., 42., -42., 54., -54., 66., -66., 80., -80.];
const SHIFTS_DOWN: [f32; 3] = [0.0, -11.0, 11.0];
/// How far words may be from the dot to which a line joins them.
const DISTANCES_BESIDE: [f32; 3] = [12.0, 26.0, 42.0];
/// The same for a message that a step points at. Its line may cross other things.
const DISTANCES_FAR: [f32; 4] = [26.0, 54.0, 80.0, 110.0];
/// How many messages on one way have words; the last of these counts the others.
const WORDED_ON_WAY_MAX: usize = 3;
/// If a step points at no more messages than these, each has its own words.
const ALL_WORDED_MAX: usize = 4;
/// By how much a message that has arrived is wider, for its tick or its number.
const BADGE_WIDTH: f32 = 14.0;

/// The width of the arrow of a message that a step points at.
pub(super) const POINTED_WIDTH: f32 = 2.4;

/// The arrows and dots, which pass behind the nodes.
pub(super) fn draw_ways(canvas: &mut Canvas, flights: &[Flight]) {
    for flight in flights.iter().filter(|it| it.has_arrow) {
        let Flight { way, route, progress, end, colour, .. } = flight;
        canvas.begin(Subject::Link(way.0, way.1));
        let width = if flight.is_pointed { POINTED_WIDTH } else { 1.8 };
        match (flight.fate, flight.kind.routine && !flight.is_pointed) {
            (Fate::Lost, _) => {
                canvas.path(route.until(*progress), Paint::line(*colour, width).dashed_if(true));
            }
            (_, true) => canvas.arrow(&route.until(*end), Paint::line(Colour::Quiet, 1.0)),
            (_, false) => canvas.arrow(&route.until(*end), Paint::line(*colour, width)),
        }
    }
    for flight in flights.iter().filter(|it| matches!(it.subject, Subject::Message(_))) {
        canvas.begin(flight.subject);
        canvas.disc(flight.route.at(flight.progress), 4.0, Paint::area(flight.colour));
    }
}

/// The words of the messages: on their ways if there is space, or else beside them.
pub(super) fn draw_words(canvas: &mut Canvas, flights: &[Flight], area: Rect) {
    let mut left = labels(flights);
    let mut drawn = Vec::new();
    let is_few = flights.len() <= ALL_WORDED_MAX && flights.iter().all(|it| it.is_pointed);
    left.retain(|(flight, words)| {
        // Words at a crossing could belong to either arrow.
        let others = if is_few { flights } else { &[] };
        let is_drawn = [others, &[]].iter().any(|it| draw_on_way(canvas, flight, words, area, it));
        drawn.extend(is_drawn.then_some(*flight));
        !is_drawn
    });
    for (flight, words) in left {
        let is_said = drawn.iter().any(|it| {
            it.words == flight.words && (it.way.0 == flight.way.0 || it.way.1 == flight.way.1)
        });
        if (is_few || !is_said)
            && (flight.is_pointed || !flight.kind.routine)
            && draw_beside_way(canvas, flight, &words, area, flight.is_pointed && !is_said)
        {
            drawn.push(flight);
        }
    }
}

/// The messages that get words. One stands for all that say the same on its way.
fn labels(flights: &[Flight]) -> Vec<(&Flight, String)> {
    let mut labels: Vec<(&Flight, String)> = Vec::new();
    for flight in flights {
        let Some(words) = &flight.words else { continue };
        let on_way = || flights.iter().filter(|it| it.way == flight.way && it.words.is_some());
        let before = || labels.iter().map(|it| it.0).filter(|it| it.way == flight.way);
        let is_said = |one: &&Flight| before().any(|it| it.words == one.words);
        if before().count() >= WORDED_ON_WAY_MAX || is_said(&flight) {
            continue;
        }
        let same = on_way().filter(|it| it.words == flight.words).count();
        let more = match before().count() + 1 {
            WORDED_ON_WAY_MAX => on_way().filter(|it| !is_said(it)).count() - same,
            _ => 0,
        };
        let arguments =
            [("words", words.clone().into()), ("count", same.into()), ("more", more.into())];
        labels.push((flight, say("picture-messages", &arguments)));
    }
    labels
}

fn label_size(flight: &Flight, text: &str) -> Point {
    let badge = if matches!(flight.fate, Fate::Arrived(_)) { BADGE_WIDTH } else { 0.0 };
    pill_size(text) + Point::new(badge, 0.0)
}

/// Draws a text instead of the dot, at the nearest free place of its way. `false` if there is none
/// that is clear of the ways of the `others`.
fn draw_on_way(
    canvas: &mut Canvas,
    flight: &Flight,
    text: &str,
    area: Rect,
    others: &[Flight],
) -> bool {
    let Flight { route, progress, end, .. } = flight;
    let (size, length) = (label_size(flight, text), route.length().max(1.0));
    // Beyond the place of its loss, a message would seem to have got through.
    let last = if flight.fate == Fate::Lost { progress } else { end };
    let mut places = SHIFTS_ALONG.iter().flat_map(|along| {
        let centre = route.at((progress + along / length).min(*last));
        SHIFTS_DOWN.map(|down| Rect::around(centre + Point::new(0.0, down), size).moved_into(area))
    });
    // The head of the arrow stays in sight.
    let has_head = length >= 60.0 && flight.fate != Fate::Lost;
    let hides_head =
        |rect: Rect| has_head && rect.grown(3.0).contains(route.at(end - 9.0 / length));
    let fits = |rect: &Rect| canvas.is_free(*rect) && !hides_head(*rect) && size.x <= area.size().x;
    let others = || others.iter().filter(|it| !it.joins(flight.way.0, flight.way.1));
    let is_clear =
        |rect: &Rect| others().all(|it| !rect.is_crossed(it.route.at(0.0), it.route.at(1.0)));
    let Some(rect) = places.find(|it| fits(it) && is_clear(it)) else { return false };
    let marks = &mut canvas.picture.marks;
    if let Subject::Message(_) = flight.subject
        && let Some(dot) = marks.iter().position(|it| it.subject == flight.subject)
    {
        marks.remove(dot);
    }
    canvas.begin(flight.subject);
    draw_pill(canvas, flight, text, rect);
    true
}

/// Draws a text near the dot, with a line to it. `false` if there is no space.
fn draw_beside_way(
    canvas: &mut Canvas,
    flight: &Flight,
    text: &str,
    area: Rect,
    may_be_far: bool,
) -> bool {
    let (dot, size) = (flight.route.at(flight.progress), label_size(flight, text));
    let place = |distance: f32, turn: u8| {
        let direction = Point::at_turn(f32::from(turn) / 12.0);
        let reach = size * 0.5 + Point::new(distance, distance);
        Rect::around(dot + Point::new(direction.x * reach.x, direction.y * reach.y), size)
    };
    let is_fine = |rect: &Rect| {
        let is_reached =
            canvas.taken.iter().all(|it| !it.grown(-3.0).is_crossed(dot, rect.centre()));
        canvas.is_free(*rect) && area.encloses(*rect) && is_reached
    };
    let mut places = DISTANCES_BESIDE.iter().flat_map(|it| (0..12).map(|turn| place(*it, turn)));
    let far = DISTANCES_FAR.iter().flat_map(|it| (0..12).map(|turn| place(*it, turn)));
    let mut far = far.filter(|rect| canvas.is_free(*rect) && area.encloses(*rect));
    let found = places.find(is_fine).or_else(|| may_be_far.then(|| far.next())?);
    let Some(rect) = found else { return false };
    canvas.begin(flight.subject);
    canvas.path([dot, rect.grown(-8.0).nearest_to(dot)], Paint::line(flight.colour, 0.8));
    draw_pill(canvas, flight, text, rect);
    true
}

fn draw_pill(canvas: &mut Canvas, flight: &Flight, text: &str, rect: Rect) {
    let Flight { kind, colour, fate, .. } = *flight;
    let is_stopped = matches!(fate, Fate::Held | Fate::Lost);
    let (paint, ink) = match kind.exchange_role {
        ExchangeRole::Request if !is_stopped && !kind.routine => {
            (Paint::area(colour), Colour::Paper)
        }
        _ => (Paint::outline(colour, if kind.routine { 1.0 } else { 1.6 }), colour),
    };
    canvas.taken.push(rect);
    let Fate::Arrived(number) = fate else {
        return canvas.pill(rect, text, paint.dashed_if(is_stopped));
    };
    let badge = Point::new(rect.left + PILL_HEIGHT / 2.0, rect.centre().y);
    let ground = if ink == colour { Colour::Paper } else { colour };
    canvas.boxed(rect, PILL_HEIGHT / 2.0, paint);
    canvas.disc(badge, 7.5, Paint::area(ink));
    match number {
        Some(number) => {
            canvas.text(badge, Align::Middle, &number.to_string(), Font::SMALL_BOLD, ground);
        }
        None => canvas.sign(badge, 12.0, icondata_lu::LuCheck.data, ground),
    }
    let middle = rect.centre() + Point::new(BADGE_WIDTH / 2.0, 0.0);
    canvas.text(middle, Align::Middle, text, Font::SMALL_BOLD, ink);
}
