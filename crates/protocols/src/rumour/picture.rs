//! The picture: who told whom, the messages that were in vain, and the curves of the epidemic.

use super::protocol_info::note;
use super::{Disk, Node, Rumour, State};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Branch, Cell, Chart, Figure, Illustrated, Illustration, PastNote, Phrase, Series, Tint, Trace,
    Tree,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many of the latest messages are counted.
const COUNTED_MAX: usize = 1_000;
/// Up to so many sites fit into a tree.
const TREE_MAX: u32 = 20;

pub(super) fn illustrate(moment: &Illustrated<'_, Rumour>) -> Illustration {
    let received = moment.past.notes(&[note::LEARNS, note::KNEW]);
    let mut picture = Illustration::default();
    picture.discs = true;
    picture.traces = Some([in_vain(moment, &received), front(moment)].concat());
    picture.tally = Some((tally(&received), Tint::Plain));
    // Where sites give up or forget easily, the subject is where the rumour ends, not its speed.
    let config = moment.config;
    let ends_early = config.k == 1 || config.coin || config.sabotage.forget;
    picture.figure = Some(match ends_early && config.nodes <= TREE_MAX {
        true => Figure::Tree(who_told_whom(moment)),
        false => Figure::Chart(epidemic(moment)),
    });
    picture
}

/// The front of the epidemic: an arrow to each site that has heard the rumour within a round of the
/// latest one, from the site that told it. It is quiet once a round has passed.
fn front(moment: &Illustrated<'_, Rumour>) -> Vec<Trace> {
    let told = moment.past.notes(&[note::LEARNS]);
    let Some(&(latest, ..)) = told.last() else { return Vec::new() };
    let round = moment.config.round + moment.config.jitter;
    let recent = told.iter().rev().take_while(|(time, ..)| latest.since(*time) <= round);
    let arrows = recent.filter_map(|(time, site, heard)| {
        let Value::Node(teller) = heard.args[0] else { return None };
        let tint = if moment.now.since(*time) <= round { Tint::Good } else { Tint::Quiet };
        let storage = &moment.storages[site.index()];
        knows(storage.node.as_ref(), &storage.disk).then(|| Trace::arrow(teller, *site, tint))
    });
    arrows.collect()
}

/// Each site that has heard the rumour, below the one that told it first.
fn who_told_whom(moment: &Illustrated<'_, Rumour>) -> Tree {
    let mut branches = Vec::new();
    let mut places = vec![None; moment.members.len()];
    for (_, site, heard) in moment.past.notes(&[note::BEGINS, note::LEARNS]) {
        if places[site.index()].is_some() {
            continue;
        }
        let teller = if let Value::Node(it) = heard.args[0] { places[it.index()] } else { None };
        let (tint, status) = match moment.storages[site.index()].node.map(Node::state) {
            Some(State::Infective) => (Tint::Good, "spreads"),
            Some(State::Removed) => (Tint::Plain, "stopped"),
            Some(State::Susceptible) => (Tint::Warning, "forgot"),
            None => (Tint::Quiet, "down"),
        };
        let mut branch = Branch::new(Cell::new(Phrase::of(site), tint, true), teller);
        branch.lines.push(Phrase::new(status));
        places[site.index()] = Some(branches.len());
        branches.push(branch);
    }
    let title = Phrase::new("tree").with("count", branches.len() as u64);
    let mut tree = Tree::new(title.with("all", moment.config.nodes));
    (tree.grows_down, tree.branches) = (true, branches);
    tree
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
