//! How the news of a crash spreads through a large group.

use super::super::protocol_info::note;
use super::super::{Node, State, Swim};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Chart, Illustrated, PastNote, Phrase, Series, Tint, Trace,
};
use faultline_kernel::{NodeId, Time, Value};

/// The colour of those that count a member as faulty.
const FAULTY: Tint = Tint::Hue(2);
/// How many of the members that are down are followed: those that crashed last.
const CURVES_MAX: usize = 4;
/// In a larger group no arrows are drawn.
const TRACED_MAX: usize = 32;

/// The members that are down, with the times of their crashes, the latest first.
fn crashed(moment: &Illustrated<'_, Swim>) -> Vec<(Time, NodeId)> {
    let mut all: Vec<(Time, NodeId)> = Vec::new();
    for (time, member) in moment.past.crashes().into_iter().rev() {
        let is_down = moment.storages[member.index()].node.is_none();
        if is_down && all.len() < CURVES_MAX && all.iter().all(|it| it.1 != member) {
            all.push((time, member));
        }
    }
    all
}

/// Who told whom of the latest crash, how many have heard of it, how many count that member as
/// faulty, and how many all that are down.
pub(super) fn of(moment: &Illustrated<'_, Swim>) -> (Vec<Trace>, Chart) {
    let verdicts = [note::CONFIRMS, note::CONFIRMS_AT_ONCE, note::LEARNS_CONFIRM];
    let notes =
        moment.past.notes(&[&verdicts[..], &[note::SUSPECTS, note::LEARNS_SUSPICION]].concat());
    let down = crashed(moment);
    // For each member, the first of its notes about a crash, or the first verdict.
    let firsts = |(since, about): (Time, NodeId), is_verdict: bool| {
        let mut has_heard = alloc::vec![false; moment.members.len()];
        let is_first = |(time, member, told): &&PastNote| {
            *time >= since
                && told.args[0] == about.into()
                && (!is_verdict || verdicts.contains(&told.kind))
                && !core::mem::replace(&mut has_heard[member.index()], true)
        };
        notes.iter().filter(is_first).copied().collect::<Vec<PastNote>>()
    };
    let (mut arrows, mut series) = (Vec::new(), Vec::new());
    if let Some(&(since, about)) = down.first() {
        let curve = |id, tint, notes: &[PastNote]| {
            let name = Phrase::new(id).with("member", about).with("count", down.len() as u64);
            let times = [since].into_iter().chain(notes.iter().map(|it| it.0));
            Series::steps(Some(name), tint, times.zip(0..).collect())
        };
        let heard = firsts((since, about), false);
        let arrow = |&(_, member, told): &PastNote| match told.args {
            [_, _, Value::Node(from), _] => Trace::arrow(from, member, Tint::Warning),
            _ => Trace::arrow(member, about, Tint::Quiet).weak(),
        };
        arrows.extend(heard.iter().filter(|_| moment.members.len() <= TRACED_MAX).map(arrow));
        series.push(curve("crash-of", Tint::Warning, &heard));
        series.push(curve("verdict-on", FAULTY, &firsts((since, about), true)));
        let mut all: Vec<PastNote> = down.iter().flat_map(|it| firsts(*it, true)).collect();
        all.sort_by_key(|it| it.0);
        let mut counts = alloc::vec![0; moment.members.len()];
        all.retain(|it| {
            counts[it.1.index()] += 1;
            counts[it.1.index()] == down.len()
        });
        series.extend((down.len() > 1).then(|| curve("verdict-on-all", Tint::Hue(1), &all)));
    }
    let mut chart = Chart::new(Phrase::new("have-heard"), series);
    chart.whole = Some(moment.nodes().filter(|(_, node, _)| node.is_some()).count() as u64);
    (arrows, chart)
}

/// What each member believes of the one that crashed last.
pub(super) fn discs(moment: &Illustrated<'_, Swim>) -> Vec<Card> {
    let about = crashed(moment).first().map(|it| it.1);
    let disc = |node: Option<&Node>| {
        let mut card = Card::default();
        let Some((node, about)) = node.zip(about) else { return card };
        let (words, tint) = match node.opinion(about).state() {
            State::Suspect => ("suspicion", Tint::Warning),
            State::Faulty => ("counts-faulty", FAULTY),
            State::Alive | State::Unknown | State::Left => ("unaware", Tint::Plain),
        };
        card.status = Some(Phrase::new(words).with("member", about));
        (card.tint, card.is_filled) = (Some(tint), tint != Tint::Plain);
        card
    };
    moment.nodes().map(|(_, node, _)| disc(node)).collect()
}
