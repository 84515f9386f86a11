//! Messages in flight. Each says what it carries; where there is no space it shrinks to its letter,
//! and then to a dot. Requests are filled, replies hollow, and refusals grey.

use super::arrangement::Arrangement;
use super::canvas::{Canvas, pill_size};
use super::geometry::{Point, Rect};
use super::message_words::words_and_colour;
use super::network::{self, ARROWS_MAX};
use super::routes::Route;
use super::shapes::{Colour, Paint, Subject};
use super::view_of_run::ViewOfRun;
use crate::base::scene::{MessageId, MessageState, SceneMessage};
use faultline_kernel::ExchangeRole;

/// With more messages than these, all are dots.
const WORDED_MAX: usize = 40;
/// How far words may be from the true place of their message: along its way, and above or below.
const SHIFTS_ALONG: [f32; 15] =
    [0., 10., -10., 20., -20., 30., -30., 42., -42., 54., -54., 66., -66., 80., -80.];
const SHIFTS_DOWN: [f32; 3] = [0.0, -11.0, 11.0];
/// How far words may be from the dot to which a line joins them.
const DISTANCES_BESIDE: [f32; 3] = [12.0, 26.0, 42.0];
/// The same for a message that a step points at. Its line may cross other things.
const DISTANCES_FAR: [f32; 4] = [26.0, 54.0, 80.0, 110.0];

/// A message with its way and its words.
pub(super) struct Flight<'a> {
    message: &'a SceneMessage,
    route: Route,
    /// The shares of the way at which it is, and at which its arrow ends.
    progress: f32,
    end: f32,
    words: Option<String>,
    colour: Colour,
    /// Whether a step points at it: then it keeps its words before all others.
    pub(super) is_pointed: bool,
}

/// The messages of a moment, those with news first.
pub(super) fn flights<'a>(
    run: &ViewOfRun<'a>,
    nodes: &Arrangement,
    is_pointed: &dyn Fn(MessageId) -> bool,
) -> Vec<Flight<'a>> {
    let all = &run.scene.messages;
    let with_news = all.iter().filter(|it| !it.kind.routine);
    let is_worded = all.len() <= WORDED_MAX;
    let few_are_pointed = all.iter().filter(|it| is_pointed(it.name)).count() <= WORDED_MAX;
    let flight = |message: &'a SceneMessage| {
        let (from, to) = (message.name.from.index(), message.name.to.index());
        let is_pointed = few_are_pointed && is_pointed(message.name);
        let (words, colour) = match is_worded || is_pointed {
            true => words_and_colour(run, message),
            false => (None, Colour::Soft),
        };
        let route = Route::between(nodes, from, to).kept_right();
        let obstacle = network::obstacle(run.scene, nodes, message.name, &route);
        // The simulator loses a message halfway. That is drawn where its way is blocked.
        let (progress, end) = match (obstacle, message.progress * 2.0) {
            (Some(blocked), half @ ..=1.01) => (blocked * half.min(1.0), blocked),
            (Some(blocked), half) => (blocked + (1.0 - blocked) * (half - 1.0), 1.0),
            (None, _) => (message.progress, 1.0),
        };
        Flight { message, route, progress, end, words, colour, is_pointed }
    };
    let in_order = with_news.chain(all.iter().filter(|it| it.kind.routine));
    in_order.filter(|it| it.name.from != it.name.to).map(flight).collect()
}

/// The arrows and dots, which pass behind the nodes.
pub(super) fn draw_ways(canvas: &mut Canvas, flights: &[Flight<'_>]) {
    for flight in flights.iter().filter(|_| flights.len() <= ARROWS_MAX) {
        let Flight { message, route, progress, end, colour, .. } = flight;
        canvas.begin(Subject::Link(message.name.from, message.name.to));
        match (message.fate, message.kind.routine) {
            (MessageState::Lost { .. }, _) => {
                canvas.path(route.until(*progress), Paint::line(*colour, 1.2).dashed_if(true));
            }
            (_, true) => canvas.arrow(&route.until(*end), Paint::line(Colour::Quiet, 1.0)),
            (_, false) => canvas.arrow(&route.until(*end), Paint::line(*colour, 1.6)),
        }
    }
    for Flight { message, route, progress, colour, .. } in flights {
        canvas.begin(Subject::Message(message.name));
        canvas.disc(route.at(*progress), 3.5, Paint::area(*colour));
    }
}

/// The words of the messages: on their ways if there is space, or else beside them. The others get
/// their letters.
pub(super) fn draw_words(canvas: &mut Canvas, flights: &[Flight<'_>], area: Rect) {
    let mut left: Vec<_> = flights.iter().filter_map(|it| Some((it, it.words.as_ref()?))).collect();
    left.retain(|(flight, words)| !draw_on_way(canvas, flight, words, area));
    left.retain(|(flight, _)| flight.is_pointed || !flight.message.kind.routine);
    left.retain(|(flight, words)| !draw_beside_way(canvas, flight, words, area));
    for (flight, _) in left {
        let letter = match flight.message.fate {
            MessageState::Lost { .. } => '×',
            MessageState::Flying | MessageState::Held => flight.message.kind.letter,
        };
        draw_on_way(canvas, flight, &letter.to_string(), area);
    }
}

/// Draws a text instead of the dot, at the nearest free place of its way. `false` if there is none.
fn draw_on_way(canvas: &mut Canvas, flight: &Flight<'_>, text: &str, area: Rect) -> bool {
    let Flight { message, route, progress, end, .. } = flight;
    let (size, length) = (pill_size(text), route.length().max(1.0));
    let mut places = SHIFTS_ALONG.iter().flat_map(|along| {
        let centre = route.at((progress + along / length).min(*end));
        SHIFTS_DOWN.map(|down| Rect::around(centre + Point::new(0.0, down), size).moved_into(area))
    });
    // The head of the arrow stays in sight.
    let has_head = length >= 60.0 && !matches!(message.fate, MessageState::Lost { .. });
    let hides_head =
        |rect: Rect| has_head && rect.grown(3.0).contains(route.at(end - 9.0 / length));
    let fits = |rect: &Rect| canvas.is_free(*rect) && !hides_head(*rect) && size.x <= area.size().x;
    let Some(rect) = places.find(fits) else { return false };
    let marks = &mut canvas.picture.marks;
    if let Some(dot) = marks.iter().position(|it| it.subject == Subject::Message(message.name)) {
        marks.remove(dot);
    }
    canvas.begin(Subject::Message(message.name));
    draw_pill(canvas, flight, text, rect);
    true
}

/// Draws a text near the dot, with a line to it. `false` if there is no space.
fn draw_beside_way(canvas: &mut Canvas, flight: &Flight<'_>, text: &str, area: Rect) -> bool {
    let (dot, size) = (flight.route.at(flight.progress), pill_size(text));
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
    let found = places.find(is_fine).or_else(|| flight.is_pointed.then(|| far.next())?);
    let Some(rect) = found else { return false };
    canvas.begin(Subject::Message(flight.message.name));
    canvas.path([dot, rect.grown(-8.0).nearest_to(dot)], Paint::line(flight.colour, 0.8));
    draw_pill(canvas, flight, text, rect);
    true
}

fn draw_pill(canvas: &mut Canvas, flight: &Flight<'_>, text: &str, rect: Rect) {
    let Flight { message, colour, .. } = flight;
    let is_flying = message.fate == MessageState::Flying;
    let paint = match message.kind.exchange_role {
        ExchangeRole::Request if is_flying && !message.kind.routine => Paint::area(*colour),
        _ => Paint::outline(*colour, if message.kind.routine { 1.0 } else { 1.6 }),
    };
    canvas.pill(rect, text, paint.dashed_if(!is_flying));
    canvas.taken.push(rect);
}
