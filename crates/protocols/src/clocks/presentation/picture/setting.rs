//! Lanes on which one server sets its wall clock by that of the time server (Cristian 1989).

use super::stamps::Stamped;
use super::{Moment, headline, posts, show_lanes};
use crate::clocks::protocol_info::{INFO, note};
use crate::clocks::wall_clock_sync::TIME_SERVER;
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::past_messages::arrived;
use crate::shared::presentation::service_cards::newest;
use crate::shared::presentation::service_lanes::bar;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Density, Illustration, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint,
};
use faultline_kernel::{Span, Time};

/// How long before their first event the lanes begin.
const LEAD: Span = Span::millis(2);
/// How many settings of clocks are drawn: the latest.
const SETTINGS_MAX: usize = 12;

/// The lanes are to scale, and show the latest setting, or else the last two posts after it.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let mut others = moment.node_ids();
    others.retain(|server| *server != TIME_SERVER);
    let askers = moment.subject.choose(&others, 1);
    let Some(asker) = moment.subject.first_of(&askers).or(askers.first().copied()) else { return };
    let mut lanes = posts::lanes(moment, [&[TIME_SERVER][..], &askers].concat());
    let setting = moment.notes(&[note::SETS_CLOCK]).into_iter().rfind(|note| note.node == asker);
    let is_later = |it: &&Stamped| setting.is_none_or(|setting| setting.time < it.time);
    let events = Stamped::all(moment);
    let posts: Vec<_> = events.iter().filter(|it| it.written.is_some()).filter(is_later).collect();
    let first_post = newest(&posts, 2).first().map(|post| post.time);
    let asked = setting.and_then(|setting| asked_at(moment, &setting));
    lanes.since = first_post.or(asked).map(|time| time - LEAD);
    lanes.is_to_scale = true;
    lanes.arrows.extend(setting.and_then(|it| true_ways(moment, &it)).into_iter().flatten());
    picture.tally = Some(match setting {
        _ if first_post.is_some() => headline::of(moment),
        Some(setting) => (calculation("has-set", &setting), Tint::Plain),
        None => (Phrase::new("has-not-set").with("node", asker), Tint::Plain),
    });
    picture.density = Some(Density::Medium);
    show_lanes(picture, lanes);
}

/// How a server has last set its clock.
pub(super) fn last(moment: &Moment<'_>) -> Option<(Phrase, Tint)> {
    Some((calculation("has-set", &moment.notes(&[note::SETS_CLOCK]).pop()?), Tint::Plain))
}

/// Adds the round trips, each with the time that its server has made of it.
pub(super) fn add_settings(lanes: &mut Lanes, moment: &Moment<'_>) {
    for note in newest(&moment.notes(&[note::SETS_CLOCK, note::IGNORES_TIME]), SETTINGS_MAX) {
        let tint = Tint::node(note.node);
        if let Some(asked) = asked_at(moment, note) {
            let words = Phrase::new("round-trip").with("span", note.value("round-trip"));
            lanes.bars.push(bar(note.node, asked, Some(note.time), Cell::new(words, tint, false)));
        }
        let mut event = LaneEvent::new(note.node, note.time, None, tint);
        if note.kind == note::SETS_CLOCK {
            event.stamp.push(Cell::new(calculation("estimate", note), tint, true));
        } else {
            event.words = Some(Phrase::new("too-slow"));
            event.tint = Tint::Warning;
        }
        lanes.events.push(event);
    }
}

/// A label with what a server was told, the round trip, half of it, and the time that follows.
fn calculation(id: &'static str, setting: &Noted) -> Phrase {
    let estimate = setting.span("estimate").unwrap_or(Span::ZERO);
    let half = setting.span("error").unwrap_or(Span::ZERO);
    Phrase::new(id)
        .with("node", setting.node)
        .with("told", Span(estimate.0.saturating_sub(half.0)))
        .with("trip", setting.value("round-trip"))
        .with("half", half)
        .with("estimate", estimate)
}

/// When the server of a note had asked for the time.
fn asked_at(moment: &Moment<'_>, note: &Noted) -> Option<Time> {
    let answers = arrived(moment.past, &INFO, note.node, "time");
    answers.iter().rfind(|answer| answer.time == note.time)?.asked
}

/// How long the request for the time and its answer really took, which neither server knows.
fn true_ways(moment: &Moment<'_>, setting: &Noted) -> Option<[LaneArrow; 2]> {
    let asked = asked_at(moment, setting)?;
    let mut requests = latest(arrived(moment.past, &INFO, TIME_SERVER, "ask-time"));
    requests.retain(|it| it.from == setting.node && (asked..setting.time).contains(&it.time));
    let [request] = requests[..] else { return None };
    let way = |to, sent: Time, came: Time| {
        let words = Phrase::new("took").with("span", came.since(sent));
        LaneArrow::received(to, came, Some(words), Tint::Plain)
    };
    Some([way(TIME_SERVER, asked, request.time), way(setting.node, request.time, setting.time)])
}
