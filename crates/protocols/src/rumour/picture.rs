//! The picture: who told whom, the messages that were in vain, and the curves of the epidemic.

use super::protocol_info::note;
use super::{Disk, Node, Rumour, State};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Chart, Figure, Illustrated, Illustration, PastNote, Phrase, Series, Tint, Trace,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many of the latest messages are counted.
const COUNTED_MAX: usize = 1_000;

pub(super) fn illustrate(moment: &Illustrated<'_, Rumour>) -> Illustration {
    let received = moment.past.notes(&[note::LEARNS, note::KNEW]);
    let mut picture = Illustration::default();
    picture.discs = true;
    picture.traces = Some([in_vain(moment, &received), who_told_whom(moment)].concat());
    picture.tally = Some((tally(&received), Tint::Plain));
    picture.figure = Some(Figure::Chart(epidemic(moment)));
    picture
}

/// An arrow to each site that knows the rumour, from the site that told it. Those of earlier rounds
/// are quiet, so that the front of the epidemic stands out.
fn who_told_whom(moment: &Illustrated<'_, Rumour>) -> Vec<Trace> {
    let mut last_heard = vec![None; moment.members.len()];
    for (time, site, heard) in moment.past.notes(&[note::BEGINS, note::LEARNS]) {
        last_heard[site.index()] = Some((time, heard.args[0]));
    }
    let round = moment.config.round + moment.config.jitter;
    let arrows = moment.nodes().zip(last_heard).filter_map(|((site, node, disk), heard)| {
        let (time, Value::Node(teller)) = heard? else { return None };
        let tint = if moment.now.since(time) <= round { Tint::Good } else { Tint::Quiet };
        knows(node, disk).then(|| Trace::arrow(teller, site.id, tint))
    });
    arrows.collect()
}

/// The messages of the last round whose receivers knew the rumour already.
fn in_vain(moment: &Illustrated<'_, Rumour>, received: &[PastNote]) -> Vec<Trace> {
    let latest = received.iter().rev().take(moment.members.len());
    let recent = latest.take_while(|(time, ..)| moment.now.since(*time) <= moment.config.round);
    let arrows = recent.filter_map(|(_, site, heard)| {
        let Value::Node(from) = heard.args[0] else { return None };
        (heard.kind == note::KNEW).then(|| Trace::arrow(from, *site, Tint::Warning).weak())
    });
    arrows.collect()
}

fn tally(received: &[PastNote]) -> Phrase {
    let counted = &received[received.len().saturating_sub(COUNTED_MAX)..];
    let news = counted.iter().filter(|(.., heard)| heard.kind == note::LEARNS).count() as u64;
    let all = counted.len() as u64;
    Phrase::new("received").with("all", all).with("news", news).with("vain", all - news)
}

/// Whether a site knows the rumour, or will find it on its disk.
fn knows(node: Option<&Node>, disk: &Disk) -> bool {
    node.map_or(disk.knows, |node| node.state() != State::Susceptible)
}

/// When which site has entered which state, the earliest first.
fn changes(moment: &Illustrated<'_, Rumour>) -> Vec<(Time, NodeId, State)> {
    let kinds = [
        note::BEGINS,
        note::LEARNS,
        note::LOSES_INTEREST,
        note::LOSES_INTEREST_BY_COIN,
        note::ROUNDS_ARE_OVER,
        note::FINDS_IT_ON_DISK,
        note::IGNORES_DISK,
    ];
    let notes =
        moment.past.notes(&kinds).into_iter().map(|(time, site, it)| (time, site, Some(it.kind)));
    let crashes = moment.past.crashes().into_iter().map(|(time, site)| (time, site, None));
    let mut events: Vec<_> = crashes.chain(notes).collect();
    events.sort_by_key(|(time, ..)| *time);
    // Only what comes after a crash shows whether the rumour had reached the disk.
    let mut kept: Vec<bool> = moment.nodes().map(|(_, node, disk)| knows(node, disk)).collect();
    let mut changes = Vec::new();
    for (time, site, kind) in events.into_iter().rev() {
        let (state, knew_before) = match kind {
            Some(note::BEGINS | note::LEARNS) => (State::Infective, false),
            Some(note::IGNORES_DISK) => (State::Susceptible, true),
            None if !kept[site.index()] => (State::Susceptible, false),
            _ => (State::Removed, true),
        };
        kept[site.index()] = knew_before;
        changes.push((time, site, state));
    }
    changes.reverse();
    changes
}

/// How many sites know the rumour, and how many of them spread it.
fn epidemic(moment: &Illustrated<'_, Rumour>) -> Chart {
    let changes = changes(moment);
    let curve = |name, tint, counts: fn(State) -> bool| {
        let (mut counted, mut count) = (vec![false; moment.members.len()], 0);
        let mut points = Vec::new();
        for (time, site, state) in &changes {
            if core::mem::replace(&mut counted[site.index()], counts(*state)) != counts(*state) {
                count = if counts(*state) { count + 1 } else { count - 1 };
                points.push((*time, count));
            }
        }
        Series::steps(Some(Phrase::new(name)), tint, points)
    };
    let series = vec![
        curve("knowing", Tint::Plain, |state| state != State::Susceptible),
        curve("spreading", Tint::Good, |state| state == State::Infective),
    ];
    let mut chart = Chart::new(Phrase::new("epidemic"), series);
    chart.whole = Some(moment.members.len() as u64);
    chart
}
