//! The lists of voters as areas, which overlap while the configuration changes (§6), and who is on
//! whose side.

use super::super::quorum::{ServerSet, majority};
use super::super::{Configuration, Node, Role};
use super::{Moment, all_servers, changes, latest_notes, logs, note, running, saying};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustration, Phrase, Region, Tint};

/// More areas than these could not be told apart.
const REGIONS_MAX: usize = 3;
/// The colours of the old and the new list.
const OLD: Tint = Tint::Hue(1);
const NEW: Tint = Tint::Hue(3);

/// The latest leader, or else the running server whose log is most up to date.
pub(super) fn foremost<'a>(moment: &Moment<'a>) -> Option<(NodeId, &'a Node)> {
    let rank = |it: &Node| (it.leader_state().is_some(), it.log.last_term(), it.log.last_index());
    running(moment).max_by_key(|it| rank(it.1))
}

pub(super) fn in_force(moment: &Moment<'_>) -> Configuration {
    foremost(moment).map_or(Configuration::of_first(moment.config.group), |it| it.1.configuration())
}

/// Draws the lists of those who lead, stand or have made a list. The servers behind leaders whose
/// lists differ may be majorities that do not overlap, as in Figure 10 of the paper.
pub(super) fn draw(moment: &Moment<'_>, picture: &mut Illustration) {
    let (present, made) = (in_force(moment), latest_notes(moment, &[note::CHANGES_CONFIGURATION]));
    let maker = |node: &Node| {
        let index = node.configurations.last()?.0;
        let entry = [index.into(), node.log.term_at(index)?.into()];
        made.iter().rfind(|it| it.2.args[..2] == entry).map(|it| it.1)
    };
    let counts = |(me, node): &(NodeId, &Node)| {
        let stands = node.role != Role::Follower && present.all_voters().contains(*me);
        stands || node.leader_state().is_some() || maker(node) == Some(*me)
    };
    let mut lists: Vec<(ServerSet, Phrase, Tint)> = Vec::new();
    for (me, node) in running(moment).filter(counts).chain(foremost(moment)) {
        let Configuration { voters, old, .. } = node.configuration();
        let (name, tint) = match node.configurations.last().filter(|_| moment.config.joint) {
            Some((0, _)) => ("old-list", OLD),
            Some(_) => ("new-list", NEW),
            None => ("list-of", maker(node).map_or(Tint::Plain, Tint::node)),
        };
        for (list, name, tint) in [(old, "old-list", OLD), (voters, name, tint)] {
            if !list.is_empty() && lists.iter().all(|it| it.0 != list) {
                lists.push((list, saying(name, me), tint));
            }
        }
    }
    if let ([(_, name, _)], false) = (&mut lists[..], moment.config.joint) {
        *name = Phrase::new("voters");
    }
    for (list, name, tint) in lists.into_iter().take(REGIONS_MAX) {
        let words = saying("majority-of-list", majority(list.count())).with("whole", list.count());
        let words = words.with_phrase("list", name);
        picture.regions.push(Region::new(words, list.iter().collect(), tint));
    }
    let learners = present.learners.iter().collect();
    picture.regions.push(Region::new(Phrase::new("learners"), learners, Tint::Plain));
    let leaders: Vec<_> = running(moment).filter(|it| it.1.leader_state().is_some()).collect();
    for (me, node) in leaders.iter().filter(|_| leaders.len() > 1) {
        for server in backers(moment, *me, node).0.iter() {
            let card = &mut picture.cards[server.index()];
            (card.tint, card.is_filled) = (Some(Tint::node(*me)), true);
            card.status = (server != *me).then(|| saying("backs", *me));
        }
    }
}

/// The servers of its term that have confirmed an entry to a server, or until one has, those whose
/// votes it has; and whether they are votes.
fn backers(moment: &Moment<'_>, me: NodeId, node: &Node) -> (ServerSet, bool) {
    let peers = match &node.role {
        Role::Leader(leader) => &leader.peers,
        Role::Candidate(it) => return (it.granted, !it.is_pre_vote),
        Role::Follower => return Default::default(),
    };
    let has_confirmed = |it: NodeId| it != me && peers[it.index()].match_index > 0;
    let is_new = !moment.members.iter().any(|it| has_confirmed(it.id));
    let backs = |(it, other): &(NodeId, &Node)| {
        let has_voted = (is_new || *it == me) && other.voted_for == Some(me);
        other.current_term == node.current_term && (has_voted || has_confirmed(*it))
    };
    (running(moment).filter(backs).map(|it| it.0).collect(), is_new)
}

/// The logs, with the lists in their own colour, and the votes of the latest election beside them.
pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let mut grid = changes::logs(moment, Some(u64::MAX), &|server, index, cell| {
        let entry = logs::log_of(&moment.storages[server.index()]).0.entry(index);
        let list = entry.and_then(|it| it.command.configuration());
        let Some((cell, list)) = cell.as_mut().zip(list) else { return };
        if moment.config.joint && !list.is_joint() && list.learners.is_empty() {
            cell.text = Phrase::new("new-only");
        }
        if cell.tint == OLD && !moment.config.sabotage.early_change {
            cell.tint = NEW;
        }
        if !list.members().contains(server) {
            cell.above = Some(Phrase::new("no-voter"));
        }
        if let Some(kind) = cell.above.take_if(|_| moment.focus == "joining") {
            cell.text =
                Phrase::new("list").with_phrase("kind", kind).with_phrase("it", cell.text.clone());
        }
    });
    let elections = running(moment).map(|it| (it, backers(moment, it.0, it.1)));
    let latest = elections.filter(|it| it.1.1).max_by_key(|it| it.0.1.current_term);
    if let Some(((me, node), (votes, _))) = latest.filter(|it| it.0.1.current_term > 1) {
        let vote = |it| votes.contains(it).then(|| Cell::new(saying("for", me), Tint::Good, false));
        let mut cells: Vec<_> = all_servers(moment).into_iter().map(vote).collect();
        cells.extend(logs::shares(moment, node, votes).map(|it| it.map(logs::with_verdict)));
        cells.truncate(grid.rows.len());
        grid.columns.iter_mut().for_each(|it| it.cells[moment.members.len()..].fill(None));
        grid.columns.push(Column::new(Phrase::new("votes"), cells));
    }
    grid
}
