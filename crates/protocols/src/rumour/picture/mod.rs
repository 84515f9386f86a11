//! The pictures: who told whom and in which round, what that cost, and the curves of the epidemic.

mod attempts;
mod costs;
mod curves;
mod rounds;
mod states;
mod tables;

use super::protocol_info::note;
use super::{Node, Rumour, State};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Branch, Cell, Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Tint, Trace,
    Tree,
};
use faultline_kernel::{NodeId, Value};
use states::knows;

/// How many of the latest messages are counted.
const COUNTED_MAX: usize = 1_000;
/// Up to so many sites fit into a tree.
const TREE_MAX: u32 = 20;
/// Of more sites than these, only the front of the epidemic has arrows.
const TRACED_MAX: u32 = 32;

pub(super) fn illustrate(moment: &Illustrated<'_, Rumour>) -> Illustration {
    let mut picture = Illustration::default();
    picture.discs = true;
    let (figure, percent) = match moment.focus {
        "rounds" | "reach" => (Figure::Chart(curves::epidemic(moment)), 32),
        "answers" if moment.config.nodes <= TREE_MAX => return with_answers(moment, picture),
        "answers" => (Figure::Bars(costs::times_told(moment)), 27),
        "coins" => (Figure::Grid(tables::decisions(moment)), 38),
        "ways" => (Figure::Chart(curves::by_way(moment)), 34),
        "questions" => return attempts::questions(moment, picture),
        "cost" | "quarters" => return attempts::pushes(moment, picture),
        "first-two" => (Figure::Lanes(states::of_first_two(moment)), 56),
        "n1-n12" => return with_disks(moment),
        _ => return latest_round(moment, picture),
    };
    (picture.figure, picture.figure_place) = (Some(figure), FigurePlace::Below(percent));
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    if moment.config.nodes > TRACED_MAX {
        picture.traces = Some(front(moment));
        return picture;
    }
    let heard = rounds::heard(moment);
    picture.traces = Some(rounds::arrows(moment, &heard));
    match moment.focus {
        "coins" => {
            picture.regions.extend(rounds::missed(moment, &heard));
            let received = moment.past.notes(&[note::LEARNS, note::KNEW]);
            picture.tally = Some((tally(&received), Tint::Plain));
        }
        "reach" => picture.regions.extend(rounds::missed(moment, &heard)),
        "ways" => picture.cards = rounds::discs_by_way(moment, &heard),
        _ => {}
    }
    if matches!(moment.focus, "rounds" | "ways") {
        picture.regions = rounds::regions(moment, &heard);
        picture.tally = Some((rounds::tally(&heard), Tint::Plain));
    }
    picture
}

/// Who told whom first, above all the times that each site was told.
fn with_answers(moment: &Illustrated<'_, Rumour>, mut picture: Illustration) -> Illustration {
    let answers = tables::answers(moment);
    let lost = answers.iter().filter(|it| it.1).count() as u64;
    let words = Phrase::new("lost-answers").with("lost", lost).with("all", answers.len() as u64);
    picture.tally = Some((words, Tint::Plain));
    picture.traces = Some(rounds::arrows(moment, &rounds::heard(moment)));
    picture.figure = Some(Figure::Grid(tables::times_told(moment, &answers)));
    picture.figure_place = FigurePlace::Below(38);
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture
}

/// The lanes of n1 and n12, or the last site before it, and what each has in memory and on disk.
fn with_disks(moment: &Illustrated<'_, Rumour>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.nodes().map(|(_, node, disk)| states::card(node, disk)).collect();
    let known = moment.nodes().filter(|(_, node, disk)| knows(*node, disk)).count() as u64;
    let words = Phrase::new("known-by").with("count", known).with("all", moment.config.nodes);
    picture.tally = Some((words, Tint::Plain));
    let other = moment.members.iter().take(12).next_back().map_or(NodeId(1), |it| it.id);
    let mut lanes = states::lanes(moment, [NodeId(0), other].into());
    (lanes.sets_others_aside, lanes.has_wide_cards) = (true, true);
    picture.figure = Some(Figure::Lanes(lanes));
    (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some([720, 420]));
    picture.has_quiet_clients = true;
    picture
}

fn latest_round(moment: &Illustrated<'_, Rumour>, mut picture: Illustration) -> Illustration {
    let received = moment.past.notes(&[note::LEARNS, note::KNEW]);
    picture.traces = Some([in_vain(moment, &received), front(moment)].concat());
    picture.tally = Some((tally(&received), Tint::Plain));
    // Where sites give up or forget easily, the subject is where the rumour ends, not its speed.
    let config = moment.config;
    let ends_early = config.k == 1 || config.coin || config.sabotage.forget;
    picture.figure = Some(match ends_early && config.nodes <= TREE_MAX {
        true => Figure::Tree(who_told_whom(moment)),
        false => Figure::Chart(curves::epidemic(moment)),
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
