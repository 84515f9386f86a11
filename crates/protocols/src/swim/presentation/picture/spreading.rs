//! The news of one member in a large group: who told whom, and how many have heard it.

use super::graph::{self, FAULTY};
use super::{Moment, SUSPECTING, about, doubts, suspect};
use crate::shared::presentation::picture_parts::show;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Chart, Figure, FigurePlace, Illustration, Noted, Phrase, Series, Tint, Trail,
};

/// In a larger group the arrows have no colour, or they would hide the discs.
const TRACED_MAX: usize = 32;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let suspect = suspect(moment);
    let mut notes = moment.notes(&[&doubts::SUSPICIONS[..], &doubts::VERDICTS].concat());
    // The news of a member that is down begins with its crash.
    let mut crashes = moment.past.crashes();
    crashes.retain(|(_, member)| moment.memory(*member).is_none());
    let crash_of = |member| crashes.iter().rfind(|(_, it)| *it == member).map(|(time, _)| *time);
    notes.retain(|note| crash_of(about(note)) <= Some(note.time));
    let of_suspect = || notes.iter().filter(|note| about(note) == suspect);
    let heard = first_of_each(of_suspect());
    let removed = first_of_each(of_suspect().filter(|note| doubts::is_verdict(note)));

    let begin = crash_of(suspect).or(heard.first().map(|note| note.time)).unwrap_or(moment.now);
    let curve = |name: Phrase, tint, notes: &[Noted]| {
        let times = [begin].into_iter().chain(notes.iter().map(|note| note.time.max(begin)));
        Series::steps(Some(name), tint, times.zip(0..).collect())
    };
    let mut series = Vec::from([
        curve(Phrase::new("heard-of").with("member", suspect), SUSPECTING, &heard),
        curve(Phrase::new("removed").with("member", suspect), FAULTY, &removed),
    ]);
    let down: BTreeSet<NodeId> = crashes.iter().map(|(_, member)| *member).collect();
    if down.len() > 1 {
        let name = Phrase::new("removed-all").with("count", down.len() as u64);
        series.push(curve(name, Tint::Hue(4), &last_removals(moment, &notes, &down)));
    }
    let mut chart = Chart::new(Phrase::new("have-heard"), series);
    chart.whole = Some((moment.members.len() - down.len()) as u64);

    let tint = if moment.members.len() <= TRACED_MAX { SUSPECTING } else { Tint::Quiet };
    let arrow = |note: &Noted| match note.node_id("from") {
        Some(teller) => Trail::arrow(teller, note.node, tint),
        None => Trail::arrow(note.node, suspect, Tint::Quiet).weak(),
    };
    let mut picture = graph::nodes(moment, suspect);
    show(&mut picture, Figure::Chart(chart), FigurePlace::Below(36));
    picture.trails = Some(heard.iter().map(arrow).collect());
    picture.has_much_traffic = true;
    picture
}

/// The first note of each member.
fn first_of_each<'a>(notes: impl Iterator<Item = &'a Noted>) -> Vec<Noted> {
    let mut members = BTreeSet::new();
    notes.filter(|note| members.insert(note.node)).copied().collect()
}

/// The notes with which members have removed the last of those that are down.
fn last_removals(moment: &Moment<'_>, notes: &[Noted], down: &BTreeSet<NodeId>) -> Vec<Noted> {
    let mut removed = alloc::vec![BTreeSet::new(); moment.members.len()];
    let mut completes = |note: &&Noted| {
        let own = &mut removed[note.node.index()];
        down.contains(&about(note)) && own.insert(about(note)) && own.len() == down.len()
    };
    notes.iter().filter(|note| doubts::is_verdict(note) && completes(note)).copied().collect()
}
