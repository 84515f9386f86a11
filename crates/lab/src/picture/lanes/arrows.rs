//! Messages as arrows from lane to lane. One in flight is where its arrow crosses the line "now".

use super::events::DOT_RADIUS;
use super::{ARROWS_MAX, Diagram, draw_note, latest, note_size, periods, shows};
use crate::base::scene::{MessageState, SceneMessage};
use crate::catalogue::words::{plain, word};
use crate::picture::canvas::{Canvas, pill_size};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect, float};
use crate::picture::message_words::words_and_colour;
use crate::picture::shapes::{Colour, Paint, Subject};
use crate::picture::view_of_run::{ViewOfRun, colour_of};
use crate::run::scenario_run::mean_latency;
use crate::run::space_time::{Arrow, ArrowEnd};
use faultline_kernel::illustration::{LaneArrow, Lanes};
use faultline_kernel::{ExchangeRole, NodeId, Time};
use faultline_sim::FlightView;

/// How far right of the line "now" the arrow of a message ends, however slow it is.
const AHEAD_MAX: f32 = 110.0;
/// The share of its way at which a message waits for the user.
const HELD_AT: f32 = 0.6;
/// With more messages in flight than these, all are dots.
const WORDED_MAX: usize = 40;
/// With more than these, one of the messages that left together with the same words has them.
const ALL_WORDED_MAX: usize = 6;
/// How many past arrows get the name of their kind: the latest.
const NAMED_MAX: usize = 14;
/// How far words may be from their message, as shares of its arrow.
const SHIFTS: [f32; 11] = [0.0, 0.08, -0.08, 0.16, -0.16, 0.25, -0.25, 0.35, 0.45, 0.55, 0.65];

/// An arrow in its place.
pub(super) struct Way<'a> {
    link: Subject,
    ends: [Point; 2],
    colour: Colour,
    words: Option<String>,
    state: State<'a>,
}

enum State<'a> {
    /// It has arrived. The protocol may have given it its words.
    Arrived {
        has_own_words: bool,
    },
    Lost,
    /// It has come this share of its way. Without an arrow it is a dot on a faint line.
    Flying {
        message: &'a SceneMessage,
        share: f32,
        has_arrow: bool,
        subject: Subject,
    },
}

/// What the protocol says of a message.
fn described<'a>(run: &ViewOfRun<'_>, lanes: &'a Lanes, arrow: &Arrow) -> Option<&'a LaneArrow> {
    // A message may have waited for the disk since its handler ran.
    let log = run.play.run.log();
    let handler = log.get(arrow.event).and_then(|send| log.get(send.caused_by()?));
    let handled = handler.map_or(arrow.sent, |record| record.time);
    latest(&lanes.arrows, 2 * ARROWS_MAX).iter().rev().find(|it| {
        let (node, peer, is_then) = match it.is_sent {
            true => (arrow.from, arrow.to, it.time == handled),
            false => (arrow.to, arrow.from, arrow.end == ArrowEnd::Arrived(it.time)),
        };
        is_then && it.node == node && it.peer.is_none_or(|it| it == peer)
    })
}

fn kind_words(run: &ViewOfRun<'_>, arrow: &Arrow) -> String {
    let own = run.say_if_known(&[run.about.id, "picture", "sent", arrow.kind.id], &[]);
    own.unwrap_or_else(|| word(&[run.about.id, "message", arrow.kind.id]))
}

/// What a past message carried, or else its kind.
pub(super) fn past_words(run: &ViewOfRun<'_>, lanes: &Lanes, arrow: &Arrow) -> String {
    let own = described(run, lanes, arrow).and_then(|it| it.words.as_ref());
    own.map_or_else(|| kind_words(run, arrow), |words| run.say(words))
}

/// The arrows that are in sight: the past ones, and then those in flight.
pub(super) fn of<'a>(diagram: &Diagram<'a>) -> Vec<Way<'a>> {
    let arrows = &diagram.past.arrows;
    let named_from = arrows.len().saturating_sub(NAMED_MAX);
    let past = arrows.iter().enumerate().filter_map(|it| past(diagram, it.1, it.0 >= named_from));
    let messages = diagram.run.scene.messages.iter().take(ARROWS_MAX);
    let flights = diagram.run.play.messages();
    past.chain(messages.filter_map(|message| flying(diagram, message, &flights))).collect()
}

/// How far ahead a message arrives, from 0 to 1. It grows with the time that is left, and not with
/// the share of the way, so that arrows end in the order in which their messages arrive.
fn share_ahead(diagram: &Diagram<'_>, flight: &FlightView) -> f32 {
    let left = float(flight.arrives.0.saturating_sub(diagram.now.0));
    let usual = 0.75 * float(mean_latency(diagram.run.play.network()).0.max(1));
    left / (left * left + usual * usual).sqrt()
}

/// Where an arrow touches a lane: at the edge of a bar that is there.
fn anchor(diagram: &Diagram<'_>, node: NodeId, time: Time, peer: NodeId) -> Option<Point> {
    let point = diagram.at(node, time)?;
    let side = (diagram.rows.y(peer)? - point.y).signum();
    Some(point + Point::new(0.0, side * periods::reach(diagram, node, time)))
}

/// The part of a line that is right of the left edge.
fn clipped(diagram: &Diagram<'_>, start: Point, end: Point) -> Option<[Point; 2]> {
    let left = diagram.rows.area.left;
    let hidden = ((left - start.x) / (end.x - start.x).max(0.001)).max(0.0);
    let start = start.towards(end, hidden);
    (end.x > left + 4.0).then_some([start, end])
}

/// Where a message was lost: at the wall of a partition, before its receiver, or between two lanes.
/// On a lane that it only passes, its cross would seem to mean a crash there.
fn lost_at(diagram: &Diagram<'_>, arrow: &Arrow, time: Time, share: f32) -> Option<Point> {
    let Diagram { rows, run, past, .. } = diagram;
    let (start, aim) = (rows.y(arrow.from)?, diagram.at(arrow.to, time)?);
    let (whole, side) = ((aim.y - start).abs(), (aim.y - start).signum());
    let is_walled = run.scene.is_partitioned(arrow.from, arrow.to)
        && past.partitions.first().is_some_and(|present| present.0 <= time);
    let way = if is_walled {
        let beyond = rows.nodes.iter().filter(|it| run.scene.is_partitioned(arrow.from, **it));
        let ways = beyond.filter_map(|node| rows.y(*node)).map(|y| (y - start) * side);
        ways.filter(|way| *way > 0.0).fold(whole, f32::min) - rows.pitch / 2.0 - 6.0
    } else if share > 0.9 {
        whole - 10.0
    } else {
        ((whole * share / rows.pitch).floor() + 0.5) * rows.pitch
    };
    Some(Point::new(aim.x, start + way * side))
}

fn past<'a>(diagram: &Diagram<'a>, arrow: &Arrow, is_named: bool) -> Option<Way<'a>> {
    let Diagram { run, lanes, .. } = diagram;
    let start = anchor(diagram, arrow.from, arrow.sent, arrow.to)?;
    let end = match arrow.end {
        ArrowEnd::UnderWay(_) => return None,
        ArrowEnd::Arrived(time) => {
            let end = anchor(diagram, arrow.to, time, arrow.from)?;
            let has_dot = diagram.events.iter().any(|it| it.node == arrow.to && it.time == time);
            end + (start - end).unit() * if has_dot { DOT_RADIUS } else { 1.0 }
        }
        ArrowEnd::Lost(time, share) => lost_at(diagram, arrow, time, share)?,
    };
    let ends = clipped(diagram, start, end)?;
    let own = described(run, lanes, arrow);
    let colour = own.and_then(|it| colour_of(it.tint)).unwrap_or(Colour::Soft);
    let words = match own {
        Some(own) => own.words.as_ref().map(|words| run.say(words)),
        None => is_named.then(|| kind_words(run, arrow)),
    };
    let (state, words) = match arrow.end {
        ArrowEnd::Lost(..) => (State::Lost, is_named.then(|| plain("picture-lost"))),
        _ => (State::Arrived { has_own_words: own.is_some() }, words),
    };
    Some(Way { link: Subject::Link(arrow.from, arrow.to), ends, colour, words, state })
}

fn flying<'a>(
    diagram: &Diagram<'a>,
    message: &'a SceneMessage,
    flights: &[FlightView],
) -> Option<Way<'a>> {
    let (run, name) = (diagram.run, message.name);
    let has_arrow = shows(diagram.lanes, message.kind.routine);
    let is_lost = matches!(message.fate, MessageState::Lost { .. });
    if is_lost || name.from == name.to || !(has_arrow || diagram.is_alone) {
        return None;
    }
    let is_held = message.fate == MessageState::Held;
    let reach = match is_held || run.scene.holding {
        true => 1.0 - message.progress * HELD_AT,
        false => share_ahead(diagram, flights.iter().find(|it| it.name == name)?),
    };
    let start = anchor(diagram, name.from, name.sent_us, name.to)?;
    let present = diagram.at(name.to, diagram.now)?;
    let ahead = (diagram.rows.area.right - present.x - 12.0).min(AHEAD_MAX) * reach;
    let [start, end] = clipped(diagram, start, present + Point::new(ahead, 0.0))?;
    let share = (present.x - start.x) / (end.x - start.x).max(0.001);
    let is_worded = run.scene.messages.len() <= WORDED_MAX && (has_arrow || is_held);
    let (words, colour) = match is_worded {
        true => words_and_colour(run, message),
        false => (None, Colour::Soft),
    };
    let is_same = |it: &&Arrow| (it.from, it.to, it.sent) == (name.from, name.to, name.sent_us);
    let arrow = diagram.past.arrows.iter().rev().find(is_same);
    let own = arrow.and_then(|arrow| colour_of(described(run, diagram.lanes, arrow)?.tint));
    // Beside a graph, the message itself is there.
    let link = Subject::Link(name.from, name.to);
    let subject = if diagram.is_alone { Subject::Message(name) } else { link };
    let state = State::Flying { message, share, has_arrow, subject };
    let (colour, words) = (own.unwrap_or(colour), words.filter(|_| diagram.is_alone));
    Some(Way { link, ends: [start, end], colour, words, state })
}

/// The latest arrows come first: a step that points at a link means the first of its marks.
pub(super) fn draw_ways(canvas: &mut Canvas, ways: &[Way<'_>]) {
    for Way { link, ends: [start, end], colour, state, .. } in ways.iter().rev() {
        match state {
            State::Arrived { .. } => {
                canvas.begin(*link);
                let width = if *colour == Colour::Soft { 1.0 } else { 1.6 };
                canvas.arrow(&[*start, *end], Paint::line(*colour, width));
            }
            State::Lost => {
                canvas.begin(*link);
                canvas.path([*start, *end], Paint::line(*colour, 1.4).dashed_if(true));
                canvas.sign(*end, 16.0, icondata_lu::LuX.data, Colour::Warning);
            }
            State::Flying { share, has_arrow: true, subject, .. } => {
                let here = start.towards(*end, *share);
                canvas.begin(*link);
                canvas.path([*start, here], Paint::line(*colour, 1.8));
                if (*end - here).length() > 10.0 {
                    canvas.begin(*subject);
                    canvas.arrow(&[here, *end], Paint::line(*colour, 1.2).dashed_if(true));
                }
            }
            State::Flying { .. } => {
                canvas.begin(*link);
                canvas.path([*start, *end], Paint::line(Colour::Rule, 1.0));
            }
        }
    }
}

pub(super) fn draw_dots(canvas: &mut Canvas, ways: &[Way<'_>]) {
    for Way { ends: [start, end], colour, state, .. } in ways {
        if let State::Flying { share, subject, .. } = state {
            canvas.begin(*subject);
            canvas.disc(start.towards(*end, *share), 3.5, Paint::area(*colour));
        }
    }
}

/// The words of the messages in flight: on their arrows, or beside them, or else their letters.
pub(super) fn write_flying(canvas: &mut Canvas, diagram: &Diagram<'_>, ways: &[Way<'_>]) {
    let is_worded =
        |way: &&Way<'_>| matches!(way.state, State::Flying { .. }) && way.words.is_some();
    let are_many = ways.iter().filter(is_worded).count() > ALL_WORDED_MAX;
    let mut written = Vec::new();
    for Way { ends: [start, end], colour, words, state, .. } in ways {
        let (State::Flying { message, share, subject, .. }, Some(words)) = (state, words) else {
            continue;
        };
        let sending = (message.name.from, message.name.sent_us, words);
        if are_many && written.contains(&sending) {
            continue;
        }
        written.push(sending);
        // The head of the arrow stays in sight.
        let last = (1.0 - 26.0 / (*end - *start).length().max(1.0)).max(0.5);
        let place = |text: &str| {
            let size = pill_size(text);
            let on_way = SHIFTS.map(|shift| start.towards(*end, (share + shift).clamp(0.0, last)));
            let aside = [0.0, 0.4, -0.4].map(|it| Point::new(it * size.x, 0.0));
            let centres = aside.into_iter().flat_map(|aside| on_way.map(|it| it + aside));
            diagram.place(canvas, size, centres).map(|rect| (rect, text.to_owned()))
        };
        let letter = message.kind.letter.to_string();
        let Some((rect, text)) = place(words).or_else(|| place(&letter)) else { continue };
        let is_held = message.fate == MessageState::Held;
        let paint = match message.kind.exchange_role {
            ExchangeRole::Request if !is_held && *colour != Colour::Quiet => Paint::area(*colour),
            _ => Paint::outline(*colour, 1.6).dashed_if(is_held),
        };
        canvas.begin(*subject);
        canvas.pill(rect, &text, paint);
        canvas.taken.push(rect);
    }
}

/// The words of past arrows, where it is clear which arrow they belong to. Of the arrows that one
/// handler sent with the same words, one has them.
pub(super) fn write_past(canvas: &mut Canvas, diagram: &Diagram<'_>, ways: &[Way<'_>]) {
    let has_own = |way: &&Way<'_>| matches!(way.state, State::Arrived { has_own_words: true });
    let others = ways.iter().rev().filter(|way| !has_own(way));
    let mut written: Vec<(Point, &String)> = Vec::new();
    for way in ways.iter().rev().filter(has_own).chain(others) {
        let ([start, end], Some(words)) = (way.ends, &way.words) else { continue };
        let (font, colour, shares) = match way.state {
            State::Flying { .. } => continue,
            _ if written.contains(&(start, words)) => continue,
            State::Lost => (Font::SMALL_BOLD, Colour::Warning, [0.6, 0.5, 0.4, 0.3, 0.7]),
            State::Arrived { .. } => (Font::SMALL, way.colour, [0.5, 0.35, 0.65, 0.22, 0.78]),
        };
        let size = note_size(words, font);
        let crossings = |rect: Rect| {
            ways.iter().filter(|it| rect.grown(-2.0).is_crossed(it.ends[0], it.ends[1])).count()
        };
        let is_off_lanes = |rect: &Rect| {
            let mut lanes = (0..diagram.rows.nodes.len()).map(|row| diagram.rows.middle(row));
            lanes.all(|y| y < rect.top - 1.0 || y > rect.bottom + 1.0)
        };
        let places = shares.map(|share| Rect::around(start.towards(end, share), size));
        let free = places.into_iter().filter(|rect| {
            let is_short = rect.grown(7.0).contains(end);
            diagram.rows.area.encloses(*rect) && canvas.is_free(*rect) && !is_short
        });
        let best = free.filter(is_off_lanes).map(|it| (crossings(it), it)).min_by_key(|it| it.0);
        let matters = has_own(&way) || matches!(way.state, State::Lost);
        if let Some((_, rect)) = best.filter(|it| it.0 <= if matters { 3 } else { 1 }) {
            // What the protocol says of a message can be pointed at, on the lane of its sender.
            canvas.begin(match way.link {
                Subject::Link(from, _) if has_own(&way) => Subject::InFigure(from),
                link => link,
            });
            draw_note(canvas, rect, words, font, colour);
            written.push((start, words));
        }
    }
}
