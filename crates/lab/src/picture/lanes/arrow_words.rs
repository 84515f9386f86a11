//! What arrows say, in pills on them. As in the graph, requests are filled and replies hollow.

use super::arrows::{State, Way};
use super::{Diagram, draw_note, note_size};
use crate::base::scene::MessageState;
use crate::catalogue::words::plain;
use crate::picture::canvas::{Align, Canvas};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect, float};
use crate::picture::shapes::{Colour, Paint, Shape, Subject};

/// With more messages in flight than these, one of those that left together has their words.
const ALL_WORDED_MAX: usize = 2;
/// How far words may be from their message in flight, as shares of its arrow.
const SHIFTS: [f32; 11] = [0.0, 0.08, -0.08, 0.16, -0.16, 0.25, -0.25, 0.35, 0.45, 0.55, 0.65];
/// At a step they go further back, to a place that no other arrow crosses.
const SHIFTS_BACK: [f32; 7] = [-0.32, -0.39, -0.46, -0.53, -0.6, -0.67, -0.74];
/// Where on a past arrow its words may stand, beside the middles between lanes.
const SHARES: [f32; 9] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.15, 0.85];
/// For how many past arrows a place is looked for, and how many arrows may say the same.
const TRIES_MAX: usize = 48;
const REPEATS_MAX: usize = 3;
/// An arrow that passes nearer than this to the middle of a pill could be taken for its own.
const MISLEADING: f32 = 9.0;
/// How far to the side, and above or below, words are not repeated.
const NEAR: Point = Point::new(16.0, 60.0);
/// A message that was sent so near to the line "now" does not repeat what its sender says.
const JUST_LEFT: f32 = 70.0;
/// The least distance between two of the words "lost".
const LOST_GAP: f32 = 220.0;

fn size(text: &str, font: Font) -> Point {
    let height = font.size + if font == Font::SMALL_BOLD { 4.0 } else { 6.0 };
    Point::new((font.width(text) + height * 0.7).max(height), height)
}

fn draw_pill(canvas: &mut Canvas, way: &Way<'_>, (rect, text, font): (Rect, &str, Font)) {
    let is_stopped = match way.state {
        State::Flying { message, .. } => message.fate == MessageState::Held,
        State::Lost => true,
        State::Arrived { .. } => false,
    };
    let is_quiet = way.colour == Colour::Quiet || way.is_routine();
    let (paint, ink) = match way.is_request() && !is_stopped && !is_quiet {
        true => (Paint::area(way.colour), Colour::Paper),
        false if is_quiet => (Paint::outline(way.colour, 1.0), Colour::Soft),
        false => (Paint::outline(way.colour, 1.4), way.colour),
    };
    canvas.boxed(rect, rect.size().y / 2.0, paint.dashed_if(is_stopped));
    canvas.text(rect.centre(), Align::Middle, text, font, ink);
    canvas.taken.push(rect);
}

/// Whether two arrows left one point with the same words, as those of a broadcast do.
fn are_siblings(one: &Way<'_>, other: &Way<'_>) -> bool {
    (one.ends[0].x - other.ends[0].x).abs() < 0.01
        && one.words.first() == other.words.first()
        && match (one.link, other.link) {
            (Subject::Link(from, _), Subject::Link(other, _)) => from == other,
            (one, other) => one == other,
        }
}

/// Whether these words stand so near to a point that they would be read twice.
fn is_said_near(canvas: &Canvas, words: &str, point: Point) -> bool {
    let near = Rect::around(point, NEAR * 2.0);
    let mut shapes = canvas.picture.marks.iter().flat_map(|mark| &mark.shapes);
    shapes.any(
        |it| matches!(it, Shape::Text(rect, text, ..) if text == words && rect.gap_to(near) < 0.0),
    )
}

fn is_off_lanes(diagram: &Diagram<'_>, rect: Rect) -> bool {
    diagram.rows.lines().all(|y| y < rect.top - 2.0 || y > rect.bottom + 2.0)
}

/// Whether no lane and no arrow but this one passes through a place.
fn is_alone_on(diagram: &Diagram<'_>, way: &Way<'_>, ways: &[Way<'_>], rect: Rect) -> bool {
    let mut others = ways.iter().filter(|it| !std::ptr::eq(*it, way));
    is_off_lanes(diagram, rect) && others.all(|it| !rect.is_crossed(it.ends[0], it.ends[1]))
}

/// The words of the messages in flight: on their arrows, or beside them, or else their letters.
/// Beside a graph, which has these, they are treated as past arrows are.
pub(super) fn write_flying(canvas: &mut Canvas, diagram: &Diagram<'_>, ways: &[Way<'_>]) {
    let is_worded =
        |way: &&Way<'_>| matches!(way.state, State::Flying { .. }) && !way.words.is_empty();
    let worded = || ways.iter().filter(is_worded).filter(|_| diagram.is_alone);
    let are_many = worded().count() > ALL_WORDED_MAX;
    let mut written: Vec<&Way<'_>> = Vec::new();
    for way @ &Way { ends: [start, end], .. } in worded() {
        let State::Flying { message, share, subject, .. } = way.state else { continue };
        let same = written.iter().filter(|it| it.words == way.words).count();
        if same >= REPEATS_MAX || (are_many && written.iter().any(|it| are_siblings(it, way))) {
            continue;
        }
        let is_pointed = way.is_pointed(diagram.run);
        let has_just_left = (end.x - start.x) * share < JUST_LEFT;
        if !is_pointed && has_just_left && is_said_near(canvas, &way.words[0], start) {
            continue;
        }
        written.push(way);
        // The head of the arrow stays in sight.
        let last = (1.0 - 26.0 / (end - start).length().max(1.0)).max(0.5);
        let letter = message.kind.letter.to_string();
        let (words, small) = (way.words[0].as_str(), Font::SMALL_BOLD);
        let forms = [(words, diagram.rows.font()), (words, small), (&letter, small)];
        // At a step, a letter would be a riddle.
        let count = if diagram.run.is_pointed_at() && !is_pointed { 2 } else { 3 };
        let placed = forms.into_iter().take(count).find_map(|(text, font)| {
            let size = size(text, font);
            let on_way = SHIFTS.map(|shift| start.towards(end, (share + shift).clamp(0.0, last)));
            let aside = [0.0, 0.4, -0.4].map(|it| Point::new(it * size.x, 0.0));
            let centres = aside.into_iter().flat_map(|aside| on_way.map(|it| it + aside));
            let back = SHIFTS_BACK.map(|shift| start.towards(end, (share + shift).max(0.15)));
            let is_clear =
                |centre: &Point| is_alone_on(diagram, way, ways, Rect::around(*centre, size));
            let clear = on_way.into_iter().chain(back).filter(|_| diagram.run.is_pointed_at());
            Some((diagram.place(canvas, size, clear.filter(is_clear).chain(centres))?, text, font))
        });
        if let Some(pill) = placed {
            canvas.begin(subject);
            draw_pill(canvas, way, pill);
        }
    }
}

/// What it costs to put the words of an arrow here; `None` if they would hide where an arrow ends,
/// or could be taken for those of another one.
fn cost(way: &Way<'_>, ways: &[Way<'_>], rect: Rect, strangers_max: usize) -> Option<f32> {
    let middle = Rect::around(rect.centre(), Point::default()).grown(MISLEADING / 2.0);
    let is_centred = middle.is_crossed(way.ends[0], way.ends[1]);
    let (mut strangers, mut siblings, mut alike) = (0, 0, 0);
    for other @ &Way { ends: [start, end], .. } in ways {
        if rect.grown(5.0).contains(end) {
            return None;
        }
        if !rect.is_crossed(start, end) {
            continue;
        }
        if !other.words.is_empty() && other.words.first() == way.words.first() {
            *(if are_siblings(way, other) { &mut siblings } else { &mut alike }) += 1;
        } else if other.colour == way.colour
            && (!is_centred || middle.grown(MISLEADING / 2.0).is_crossed(start, end))
        {
            return None;
        } else {
            strangers += 1;
        }
    }
    let cost = 4.0 * float(strangers) + 2.5 * float(alike.min(1)) - float(siblings.min(3));
    // Where it cannot keep off other arrows, it is nearer to its sender.
    let [start, end] = way.ends;
    let share = (rect.centre() - start).length() / (end - start).length().max(1.0);
    let cost = cost + if strangers > 0 { share } else { 0.0 } + if is_centred { 0.0 } else { 2.0 };
    (strangers <= strangers_max).then_some(cost)
}

/// The best place for words of this size on an arrow, between the lanes.
fn best_place(
    canvas: &Canvas,
    diagram: &Diagram<'_>,
    (way, ways): (&Way<'_>, &[Way<'_>]),
    size: Point,
    strangers_max: usize,
) -> Option<Rect> {
    let (rows, [start, end]) = (&diagram.rows, way.ends);
    let gaps = (1..rows.nodes.len()).map(|row| rows.middle(row) - rows.pitch / 2.0);
    let gaps = gaps.map(|y| (y - start.y) / (end.y - start.y)).filter(|it| (0.1..0.9).contains(it));
    let on_way = gaps.chain(SHARES).map(|share| start.towards(end, share));
    let aside = size.x / 2.0 - 6.0;
    let centres = on_way.flat_map(|it| [0.0, -aside, aside].map(|x| it + Point::new(x, 0.0)));
    let is_free = |rect: &Rect| {
        is_off_lanes(diagram, *rect) && rows.area.encloses(*rect) && canvas.is_free(*rect)
    };
    let places = centres.map(|centre| Rect::around(centre, size)).filter(is_free);
    let costs = places.filter_map(|rect| Some((cost(way, ways, rect, strangers_max)?, rect)));
    costs.reduce(|best, next| if next.0 < best.0 { next } else { best }).map(|best| best.1)
}

/// The words of past arrows, the latest first: those that the protocol gave, then one of each
/// wording, and last repeats where no other arrow is near. A broadcast has its words once.
pub(super) fn write_past(canvas: &mut Canvas, diagram: &Diagram<'_>, ways: &[Way<'_>]) {
    let is_flying = |way: &Way<'_>| matches!(way.state, State::Flying { .. });
    let has_words = |way: &&Way<'_>| !(way.words.is_empty() || diagram.is_alone && is_flying(way));
    let has_own = |way: &Way<'_>| matches!(way.state, State::Arrived { has_own_words: true });
    let mut written: Vec<&Way<'_>> = Vec::new();
    for round in 0..3 {
        let due = ways.iter().rev().filter(has_words).filter(|way| has_own(way) == (round == 0));
        for way in due.take(TRIES_MAX) {
            let same = written.iter().filter(|it| it.words[0] == way.words[0]).count();
            let (same_max, strangers_max) = match round {
                0 => (usize::MAX, 3),
                1 => (0, 2),
                _ => (if way.is_routine() { 0 } else { REPEATS_MAX - 1 }, 0),
            };
            // The same words on another link are news, as when a message is passed on.
            let is_on_link = |it: &&Way<'_>| it.link == way.link && it.words[0] == way.words[0];
            let is_news = round == 2
                && !way.is_routine()
                && same <= REPEATS_MAX
                && !written.iter().any(is_on_link);
            if (same > same_max && !is_news) || written.iter().any(|it| are_siblings(it, way)) {
                continue;
            }
            let (large, small) = (diagram.rows.font(), Font::SMALL_BOLD);
            let is_shorter = |it: &&String| small.width(it) <= small.width(&way.words[0]);
            let others = way.words.iter().filter(is_shorter).map(|words| (words, small));
            let forms =
                (large != small).then_some((&way.words[0], large)).into_iter().chain(others);
            // Small type that no other arrow crosses is better than large type that one does.
            let clear = forms.clone().filter(|it| strangers_max > 0 && *it.0 == way.words[0]);
            let mut tries = clear.map(|it| (it, 0)).chain(forms.map(|it| (it, strangers_max)));
            let placed = tries.find_map(|((text, font), strangers)| {
                let rect = best_place(canvas, diagram, (way, ways), size(text, font), strangers)?;
                Some((rect, text.as_str(), font))
            });
            let is_new = |pill: &(Rect, &str, Font)| {
                let mut others = ways.iter().filter(|it| !are_siblings(it, way));
                round < 2
                    || way.is_pointed(diagram.run)
                    || !(is_said_near(canvas, pill.1, pill.0.centre())
                        || others.any(|it| pill.0.is_crossed(it.ends[0], it.ends[1])))
            };
            if let Some(pill) = placed.filter(is_new) {
                canvas.begin(if way.kind.is_some() { way.link } else { Subject::Figure });
                draw_pill(canvas, way, pill);
                written.push(way);
            }
        }
        if round == 1 {
            write_lost(canvas, diagram, ways);
        }
    }
}

/// The word "lost" beside one of the crosses that are near each other.
fn write_lost(canvas: &mut Canvas, diagram: &Diagram<'_>, ways: &[Way<'_>]) {
    let (word, font) = (plain("picture-lost"), diagram.rows.font());
    let (size, mut named) = (note_size(&word, font), Vec::<Point>::new());
    let is_lost = |way: &&Way<'_>| matches!(way.state, State::Lost) && way.kind.is_some();
    for &Way { link, ends: [_, cross], .. } in ways.iter().rev().filter(is_lost).take(TRIES_MAX) {
        if named.iter().any(|it| (*it - cross).length() < LOST_GAP) {
            continue;
        }
        let off = size * 0.5 + Point::new(8.0, 8.0);
        let sides = [(off.x, 0.0), (-off.x, 0.0), (0.0, off.y), (0.0, -off.y)];
        let is_clear = |rect: &Rect| {
            let hides_end = ways.iter().any(|it| rect.grown(5.0).contains(it.ends[1]));
            diagram.rows.area.encloses(*rect) && canvas.is_free(*rect) && !hides_end
        };
        let mut places =
            sides.into_iter().map(|(x, y)| Rect::around(cross + Point::new(x, y), size));
        if let Some(rect) = places.find(is_clear) {
            canvas.begin(link);
            draw_note(canvas, rect, &word, font, Colour::Warning);
            named.push(cross);
        }
    }
}
