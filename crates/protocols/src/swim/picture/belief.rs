//! One suspicion among all members: what each believes of the suspect, who told it so, and how much
//! of the time that the accuser allows has passed.

use super::super::lifeguard::{suspicion_time, suspicion_time_max};
use super::super::protocol_info::note;
use super::super::{Node, State, Swim, group_size_scaling};
use super::COLUMNS_MAX;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Card, Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Value};

type Moment<'a> = Illustrated<'a, Swim>;

const KINDS: [u8; 11] = [
    note::SUSPECTS,
    note::LEARNS_SUSPICION,
    note::COUNTS_ACCUSER,
    note::REFUTES,
    note::DOES_NOT_REFUTE,
    note::CLEARS_SUSPICION,
    note::LEARNS_MEMBER,
    note::CONFIRMS,
    note::CONFIRMS_AT_ONCE,
    note::LEARNS_CONFIRM,
    note::LEARNS_OWN_CONFIRM,
];
/// The notes of a member about itself.
const OWN: [u8; 3] = [note::REFUTES, note::DOES_NOT_REFUTE, note::LEARNS_OWN_CONFIRM];

pub(super) fn show(
    moment: &Moment<'_>,
    [accuser, suspect]: [NodeId; 2],
    picture: &mut Illustration,
) {
    let mut notes = moment.past.notes(&KINDS);
    notes.retain(|(_, member, told)| match OWN.contains(&told.kind) {
        true => *member == suspect,
        false => told.args[0] == suspect.into(),
    });
    let begins = |it: &PastNote| {
        it.1 == accuser && matches!(it.2.kind, note::SUSPECTS | note::LEARNS_SUSPICION)
    };
    let notes = notes.iter().rposition(begins).map_or(&[][..], |begin| &notes[begin..]);
    let has_refuted = notes.iter().any(|it| it.2.kind == note::REFUTES);
    let cards = moment.nodes().map(|(it, node, _)| card(it.id, node, suspect, has_refuted));
    picture.cards = cards.collect();
    let told = |member: NodeId| arrow(moment, notes.iter().rfind(|it| it.1 == member)?, suspect);
    let mut traces: Vec<Trace> = moment.members.iter().filter_map(|it| told(it.id)).collect();
    // Of two arrows between the same members, only the later one has space.
    let time = |to: NodeId| notes.iter().rfind(|it| it.1 == to).map(|it| it.0);
    let ways: Vec<_> = traces.iter().map(|it| (it.from, it.to)).collect();
    traces.retain(|it| !ways.contains(&(it.to, it.from)) || time(it.to) >= time(it.from));
    if moment.config.lifeguard && !has_refuted {
        // The accusers that count are those that the first one knows of.
        let open = moment.storages[accuser.index()].node.iter().flat_map(|it| &it.suspicions);
        let known = open.filter(|it| it.about == suspect).flat_map(|it| &it.accusers);
        let arrow = |from: &NodeId| Trace::arrow(*from, suspect, Tint::Warning).weak();
        traces.extend(known.map(|it| arrow(it).saying(Phrase::new("no-ack"))));
    }
    picture.traces = Some(traces);
    picture.figure = Some(Figure::Bars(limit(moment, notes, accuser, suspect)));
    picture.figure_place = FigurePlace::Below(if moment.config.lifeguard { 34 } else { 22 });
    picture.stage_needed = (moment.members.len() <= COLUMNS_MAX).then_some([820, 490]);
    picture.has_much_traffic = true;
}

fn card(member: NodeId, node: Option<&Node>, suspect: NodeId, has_refuted: bool) -> Card {
    let mut card = Card::new(Sign::SERVER, None);
    let Some(opinion) = node.map(|it| it.opinion(suspect)) else { return card };
    let mut suspicions = node.iter().flat_map(|it| &it.suspicions);
    let is_hearsay = suspicions.any(|it| it.about == suspect && !it.accusers.contains(&member));
    let (id, tint) = match opinion.state() {
        _ if member == suspect && opinion.generation > 1 => ("is-new-process", Tint::Hue(2)),
        _ if member == suspect && has_refuted => ("refutes", Tint::Good),
        _ if member == suspect => ("own-incarnation", Tint::Plain),
        State::Alive => ("is-alive", Tint::Good),
        State::Suspect if is_hearsay => ("hearsay", Tint::Warning),
        State::Suspect => ("suspicion", Tint::Warning),
        State::Faulty | State::Left => ("has-removed", Tint::Quiet),
        State::Unknown => ("runs", Tint::Plain),
    };
    let words = Phrase::new(id).with("member", suspect).with("number", opinion.incarnation());
    (card.status, card.tint) = (Some(words), Some(tint));
    card.is_filled = !matches!(id, "is-alive" | "hearsay") && tint != Tint::Plain;
    card
}

/// The way by which the news of a note has come.
fn arrow(moment: &Moment<'_>, &(time, member, told): &PastNote, suspect: NodeId) -> Option<Trace> {
    let [_, second, third, fourth] = told.args;
    let (id, from, number, tint) = match told.kind {
        note::LEARNS_SUSPICION => ("is-suspected", third, fourth, Tint::Warning),
        note::COUNTS_ACCUSER if second != member.into() => {
            let from = moment.past.arrivals(member).iter().rfind(|it| it.time == time)?.from;
            let words = Phrase::new("agrees").with("member", second);
            return Some(Trace::arrow(from, member, Tint::Warning).saying(words));
        }
        note::REFUTES | note::DOES_NOT_REFUTE => ("is-suspected", second, third, Tint::Warning),
        note::CLEARS_SUSPICION => ("is-alive", second, third, Tint::Good),
        note::LEARNS_MEMBER => ("is-alive", second, fourth, Tint::Good),
        note::LEARNS_CONFIRM => ("is-faulty", third, fourth, Tint::Plain),
        note::LEARNS_OWN_CONFIRM => ("is-faulty", second, third, Tint::Plain),
        _ => return None,
    };
    let Value::Node(from) = from else { return None };
    let words = Phrase::new(id).with("member", suspect).with("number", number);
    (from != member).then(|| Trace::arrow(from, member, tint).saying(words))
}

/// How long the accuser has waited for a refutation, by the notes since its suspicion began, and
/// how long it was prepared to.
fn limit(moment: &Moment<'_>, notes: &[PastNote], accuser: NodeId, suspect: NodeId) -> Bars {
    let millis = |span: Span| (span.0 + 500) / 1_000;
    let own = || notes.iter().skip(1).filter(|it| it.1 == accuser);
    let end = own().find(|it| !matches!(it.2.kind, note::COUNTS_ACCUSER | note::SUSPECTS));
    let node = moment.storages[accuser.index()].node.as_ref();
    let open =
        node.and_then(|node| Some((node, node.suspicions.iter().find(|it| it.about == suspect)?)));
    let begin = notes.first().map(|it| it.0).filter(|_| end.is_some() || open.is_some());
    let waited = begin.map_or(Span::ZERO, |it| end.map_or(moment.now, |end| end.0).since(it));
    let (id, tint) = match end.map(|it| it.2.kind) {
        None if begin.is_none() => ("no-suspicion", Tint::Quiet),
        None => ("has-waited", Tint::Warning),
        Some(note::CLEARS_SUSPICION | note::LEARNS_MEMBER) => ("was-refuted", Tint::Good),
        Some(_) => ("was-not-refuted", Tint::Warning),
    };
    let title = Phrase::new("wait-of").with("accuser", accuser).with("member", suspect);
    let mut bars = Bars::new(title, Vec::from([(Phrase::new(id), millis(waited), tint)]));
    let usual = group_size_scaling::suspicion_time(moment.config, moment.config.members);
    let meaning = Phrase::new(if moment.config.lifeguard { "usual-limit" } else { "limit" });
    (bars.unit, bars.level) = (Some("millis"), Some((millis(usual), meaning.with("time", usual))));
    if moment.config.lifeguard {
        let longest = millis(suspicion_time_max(moment.config));
        let shortened = open.filter(|it| it.1.accusers.len() > 1).map(|(node, it)| {
            let name = Phrase::new("with-accusers").with("count", it.accusers.len() as u64);
            (name, millis(suspicion_time(it, node, moment.config)), Tint::Hue(1))
        });
        bars.bars.push((Phrase::new("with-one-accuser"), longest, Tint::Hue(1)));
        bars.bars.push(shortened.unwrap_or_default());
    }
    bars
}
