//! The news of one member in a small group: what each believes of it, who told it so, and how much
//! of the time that the accuser allows has passed.

use super::{Moment, SUSPECTING, about, accuser, doubts, graph, label, open_suspicion, suspect};
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::sentences::those;
use crate::shared::presentation::service_cards::counted;
use crate::swim::lifeguard::{suspicion_time, suspicion_time_max};
use crate::swim::protocol_info::note;
use crate::swim::{Node, State, group_size_scaling};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Density, Figure, FigurePlace, Illustration, Noted, Phrase, Tint, Trail,
};
use faultline_kernel::{NodeId, Span};

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let suspect = suspect(moment);
    let others = those(&moment.node_ids(), &|member| member != suspect);
    let accuser =
        accuser(moment, suspect).or(moment.subject.first_of(&others)).unwrap_or(others[0]);

    // Only what has happened since the accuser's latest suspicion began.
    let mut notes = doubts::latest_notes(moment);
    notes.retain(|note| about(note) == suspect && changes_belief(note));
    let begin = notes.iter().rposition(|note| note.node == accuser && doubts::is_suspicion(note));
    let notes = &notes[begin.unwrap_or(notes.len())..];
    let has_refuted = notes.iter().any(|note| note.kind == note::REFUTES);

    let mut trails = who_told_whom(moment, notes);
    // With Lifeguard, the accusers that the first one knows of shorten its wait.
    let counts_accusers = moment.config.lifeguard && !has_refuted;
    if counts_accusers && let Some((_, suspicion)) = open_suspicion(moment, accuser, suspect) {
        let arrow = |from: &NodeId| Trail::arrow(*from, suspect, Tint::Warning).weak();
        trails.extend(suspicion.accusers.iter().map(|it| arrow(it).saying(Phrase::new("no-ack"))));
    }
    let mut picture =
        graph::nodes_saying(moment, |id, node| belief(id, node, suspect, has_refuted));
    let place = FigurePlace::Below(if moment.config.lifeguard { 34 } else { 22 });
    let bars = wait(moment, notes, accuser, suspect);
    show(&mut picture, Figure::Bars(bars), place);
    picture.trails = Some(trails);
    picture.density = Some(Density::Dense);
    picture
}

fn changes_belief(note: &Noted) -> bool {
    doubts::news(note).is_some()
        || doubts::is_verdict(note)
        || matches!(note.kind, note::SUSPECTS | note::COUNTS_ACCUSER | note::LEARNS_MEMBER)
}

fn belief(member: NodeId, node: &Node, suspect: NodeId, has_refuted: bool) -> (Phrase, Tint, bool) {
    let opinion = node.opinion(suspect);
    let suspicion = node.suspicions.iter().find(|suspicion| suspicion.about == suspect);
    let is_hearsay = suspicion.is_some_and(|suspicion| !suspicion.accusers.contains(&member));
    let (id, tint, is_filled) = match opinion.state() {
        _ if member == suspect && opinion.generation > 1 => ("new-process", Tint::Hue(2), true),
        _ if member == suspect && has_refuted => ("refutes", Tint::Good, true),
        _ if member == suspect => ("own-incarnation", Tint::Plain, false),
        State::Alive => ("is-alive", Tint::Good, false),
        State::Suspect if is_hearsay => ("hearsay", SUSPECTING, false),
        State::Suspect => ("suspects", SUSPECTING, true),
        State::Faulty | State::Left => ("has-removed", Tint::Quiet, true),
        State::Unknown => ("running", Tint::Plain, false),
    };
    let words = Phrase::new(id).with("member", suspect).with("number", opinion.incarnation());
    (words, tint, is_filled)
}

/// An arrow for the latest news of each member. Of two between the same members, the later stays.
fn who_told_whom(moment: &Moment<'_>, notes: &[Noted]) -> Vec<Trail> {
    let mut trails: Vec<Trail> = Vec::new();
    let mut told = Vec::new();
    for note in notes.iter().rev() {
        if !told.contains(&note.node)
            && let Some(trail) = arrow(moment, note).filter(|trail| trail.from != trail.to)
            && !trails.iter().any(|later| later.from == trail.to && later.to == trail.from)
        {
            trails.push(trail);
        }
        told.push(note.node);
    }
    trails.sort_by_key(|trail| trail.to);
    trails
}

/// The way by which the news of a note has come.
fn arrow(moment: &Moment<'_>, note: &Noted) -> Option<Trail> {
    if note.kind == note::COUNTS_ACCUSER {
        let accuser = note.node_id("by").filter(|accuser| *accuser != note.node)?;
        let teller = moment.past.arrivals(note.node).iter().rfind(|it| it.time == note.time)?.from;
        let words = Phrase::new("agrees").with("member", accuser);
        return Some(Trail::arrow(teller, note.node, Tint::Warning).saying(words));
    }
    let news = doubts::news(note)?;
    Some(Trail::arrow(note.node_id("from")?, note.node, news.tint).saying(label(news.alone, note)))
}

/// How long the accuser has waited for a refutation, by the notes since its suspicion began, and
/// how long it was prepared to.
fn wait(moment: &Moment<'_>, notes: &[Noted], accuser: NodeId, suspect: NodeId) -> Bars {
    let config = moment.config;
    let millis = |span: Span| (span.0 + 500) / 1_000;
    let mut own = notes.iter().skip(1).filter(|note| note.node == accuser);
    let end = own.find(|note| !matches!(note.kind, note::COUNTS_ACCUSER | note::SUSPECTS));
    let open = open_suspicion(moment, accuser, suspect);
    let begin = notes.first().map_or(moment.now, |note| note.time);
    let (id, until, tint) = match end {
        Some(end) if doubts::is_verdict(end) => ("was-not-refuted", end.time, Tint::Warning),
        Some(end) => ("was-refuted", end.time, Tint::Good),
        None if open.is_some() => ("has-waited", moment.now, Tint::Warning),
        None => ("no-suspicion", begin, Tint::Quiet),
    };
    let title = Phrase::new("wait-of").with("accuser", accuser).with("member", suspect);
    let mut bars =
        Bars::new(title, Vec::from([(Phrase::new(id), millis(until.since(begin)), tint)]));
    let usual = group_size_scaling::suspicion_time(config, config.members);
    let meaning = Phrase::new(if config.lifeguard { "usual-limit" } else { "limit" });
    bars.unit = Some("millis");
    bars.level = Some((millis(usual), meaning.with("time", usual)));
    if config.lifeguard {
        let limit = |accusers, span| (counted("limit-with", accusers), millis(span), Tint::Hue(1));
        let shortened = open.filter(|(_, suspicion)| suspicion.accusers.len() > 1);
        let shortened =
            shortened.map(|(node, it)| limit(it.accusers.len(), suspicion_time(it, node, config)));
        bars.bars.extend([limit(1, suspicion_time_max(config)), shortened.unwrap_or_default()]);
    }
    bars
}
