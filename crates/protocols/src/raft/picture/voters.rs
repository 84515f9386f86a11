//! The lists of voters as areas, which overlap while the configuration changes (§6), and who is on
//! whose side.

use super::super::quorum::{ServerSet, majority};
use super::super::{Configuration, MembershipChange, Node, Role};
use super::{Moment, changes, counts, latest_notes, logs, note, number, running, saying};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Grid, Illustration, Phrase, Region, Sign, Tint};
use faultline_kernel::{NodeId, Span, Value};

/// More areas than these could not be told apart.
const REGIONS_MAX: usize = 3;
/// How many of the last indexes stand beside the areas.
const INDEXES_MAX: usize = 4;
/// The colours of the old and the new list.
const OLD: Tint = Tint::Hue(1);
const NEW: Tint = Tint::Hue(2);

/// The latest leader, or else the running server whose log is most up to date.
pub(super) fn foremost<'a>(moment: &Moment<'a>) -> Option<(NodeId, &'a Node)> {
    let rank = |it: &Node| (it.leader_state().is_some(), it.log.last_term(), it.log.last_index());
    running(moment).max_by_key(|it| rank(it.1))
}

pub(super) fn in_force(moment: &Moment<'_>) -> Configuration {
    foremost(moment).map_or(Configuration::of_first(moment.config.group), |it| it.1.configuration())
}

/// Draws the lists, or who is behind each of several servers that lead or stand. By lists that
/// differ, these may be majorities that do not overlap, as in Figure 10 of the paper.
pub(super) fn draw(moment: &Moment<'_>, picture: &mut Illustration) {
    let rivals = || running(moment).filter(|it| contends(it.1));
    if rivals().count() > 1 && foremost(moment).is_some_and(|it| it.1.leader_state().is_some()) {
        for (me, node) in rivals().take(REGIONS_MAX) {
            let (these, list) = (backers(moment, me, node), node.configuration().all_voters());
            let name = counted("counted", saying("backs", me), list, these);
            let these = these.intersection(list).iter().collect();
            picture.regions.push(Region::new(name, these, Tint::node(me)).tight());
        }
    } else {
        draw_lists(moment, picture);
    }
    picture.regions.extend(miscounted(moment));
}

fn contends(node: &Node) -> bool {
    match &node.role {
        Role::Leader(_) => true,
        Role::Candidate(it) => !it.is_pre_vote,
        Role::Follower => false,
    }
}

/// The name of an area, with how many of its list are in favour and whether that is enough.
fn counted(id: &'static str, name: Phrase, list: ServerSet, these: ServerSet) -> Phrase {
    let count = list.intersection(these).count();
    let verdict = if count >= majority(list.count()) { "majority" } else { "too-few" };
    let words = saying(id, count).with("whole", list.count()).with_phrase("list", name);
    words.with_phrase("verdict", Phrase::new(verdict))
}

/// How many voters have the last entry of the foremost server.
pub(super) fn of_last_entry(moment: &Moment<'_>) -> Option<(Phrase, Tint)> {
    let node = foremost(moment)?.1;
    let (index, list) = (node.log.last_index(), node.configuration());
    let name = logs::text(&node.log, index, node.log.entry(index)?);
    let these = counts::holders(moment, node, index);
    let tint = if list.is_quorum(these) { Tint::Good } else { Tint::Warning };
    Some((counted("copies-in", name, list.voters, these), tint))
}

/// The servers by whose copies one has committed its own removal, if they are no majority.
fn miscounted(moment: &Moment<'_>) -> Option<Region> {
    let (_, me, left) = latest_notes(moment, &[note::LEAVES]).pop()?;
    let node = moment.storages[me.index()].node.as_ref()?;
    let these = counts::holders(moment, node, number(left.args[0]));
    let name = saying("miscounted", me).with("count", these.count());
    let region = Region::new(name, these.iter().collect(), Tint::Warning).tight();
    (!node.configuration().is_quorum(these)).then_some(region)
}

/// What is being decided, and who is in favour: an election, or an entry that is not safe yet.
fn decision(moment: &Moment<'_>) -> Option<(Option<NodeId>, ServerSet)> {
    if let Some((me, node)) = running(moment).filter(|it| contends(it.1)).last()
        && (node.leader_state().is_none() || counts::is_new_leader(moment, me, node))
        && node.current_term > 1
    {
        return Some((Some(me), counts::votes(moment, me)));
    }
    let (me, node) = foremost(moment)?;
    let index = counts::in_question(moment, me, node);
    let these = counts::holders(moment, node, index);
    let is_open = node.leader_state().is_some() && index > node.commit_index;
    let is_shown = moment.focus == "members" && index > 0;
    (is_shown && (is_open || !node.configuration().is_quorum(these))).then_some((None, these))
}

/// The lists of those who lead, stand, have made a list or miss a new voter, each with its count.
fn draw_lists(moment: &Moment<'_>, picture: &mut Illustration) {
    let (present, made) = (in_force(moment), latest_notes(moment, &[note::CHANGES_CONFIGURATION]));
    let maker = |node: &Node| {
        let index = node.configurations.last()?.0;
        let entry = [index.into(), node.log.term_at(index)?.into()];
        made.iter().rfind(|it| it.2.args[..2] == entry).map(|it| it.1)
    };
    let matters = |(me, node): &(NodeId, &Node)| {
        let stands = node.role != Role::Follower && present.all_voters().contains(*me);
        let own = node.configuration().voters;
        let misses_one = own.contains(*me) && own.count() < present.voters.count();
        let is_behind = misses_one && moment.focus == "members" && moment.members.len() <= 3;
        stands || is_behind || node.leader_state().is_some() || maker(node) == Some(*me)
    };
    let mut lists: Vec<(ServerSet, Phrase, Tint)> = Vec::new();
    for (me, node) in running(moment).filter(matters).chain(foremost(moment)) {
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
    let decision = decision(moment);
    let decider = decision.and_then(|it| moment.storages[it.0?.index()].node.as_ref());
    let own = decider.map_or(present, Node::configuration);
    for (list, name, tint) in lists.into_iter().take(REGIONS_MAX) {
        let words = match decision.filter(|_| [own.old, own.voters].contains(&list)) {
            Some((candidate, these)) => {
                let id = if candidate.is_some() { "votes-in" } else { "copies-in" };
                counted(id, name, list, these)
            }
            None => saying("majority-of-list", majority(list.count()))
                .with("whole", list.count())
                .with_phrase("list", name),
        };
        let region = Region::new(words, list.iter().collect(), tint);
        let is_skew = moment.members.len() == 5 && moment.focus == "members";
        picture.regions.push(if is_skew { region.tight() } else { region });
    }
    let learners = present.learners.iter().collect();
    picture.regions.push(Region::new(Phrase::new("learners"), learners, Tint::Plain));
    if let Some((Some(candidate), votes)) = decision {
        for voter in votes.iter().filter(|it| *it != candidate) {
            let card = &mut picture.cards[voter.index()];
            (card.sign, card.status) = (Some(Sign::new("Check")), Some(saying("voted", candidate)));
        }
    }
}

/// The servers of its term that have confirmed an entry to a server, or until one has, those whose
/// votes it has.
fn backers(moment: &Moment<'_>, me: NodeId, node: &Node) -> ServerSet {
    let is_new = node.current_term > 1 && counts::is_new_leader(moment, me, node);
    let peers = node.leader_state().filter(|_| !is_new);
    let Some(peers) = peers.map(|it| &it.peers) else { return counts::votes(moment, me) };
    let backs = |(it, other): &(NodeId, &Node)| {
        other.current_term == node.current_term && (*it == me || peers[it.index()].match_index > 0)
    };
    running(moment).filter(backs).map(|it| it.0).collect()
}

/// The logs, with the lists in their own colours.
pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let mut grid = changes::counted(moment, &|server, index, cell| {
        let entry = logs::log_of(&moment.storages[server.index()]).0.entry(index);
        let list = entry.and_then(|it| it.command.configuration());
        let Some((cell, list)) = cell.as_mut().zip(list) else { return };
        if moment.config.joint && !list.is_joint() && list.learners.is_empty() {
            cell.text = Phrase::new("new-list");
        }
        if cell.tint != Tint::Warning && !moment.config.sabotage.early_change {
            cell.tint = if list.is_joint() { Tint::Hue(3) } else { NEW };
        }
        if let Some(kind) = cell.above.take_if(|_| moment.focus == "joining") {
            cell.text =
                Phrase::new("list").with_phrase("kind", kind).with_phrase("it", cell.text.clone());
        }
    });
    changes::without_first_term(moment, &mut grid);
    if moment.focus == "members" {
        grid.columns.drain(..grid.columns.len().saturating_sub(INDEXES_MAX));
        grid.slots = 1;
        // What is still open is counted in the areas.
        grid.columns.iter_mut().filter(|it| it.is_quorum_open).for_each(|it| it.quorum = None);
    }
    // Beside many columns, or beside areas that count, a frame needs no more than its number.
    let frames = grid.columns.iter_mut().filter_map(|it| it.quorum.as_mut());
    frames.filter(|it| it.1.id != Some("are-confirmed")).for_each(|it| it.1.id = Some("share"));
    grid
}

/// The latest catching up: the logs of its leader, with the first term in grey, and of the new
/// server, and below them a block for each round (diss. Figure 4.5).
pub(super) fn rounds(moment: &Moment<'_>) -> Grid {
    let (mut grid, mut rounds) = (grid(moment), Vec::<(u64, Cell)>::new());
    let limit = moment.config.election_timeout.min;
    let kinds = [
        note::STARTS_CATCH_UP,
        note::STARTS_ROUND,
        note::HAS_CAUGHT_UP,
        note::NEW_SERVER_IS_SILENT,
    ];
    let first_new = moment.members.iter().take(moment.config.group as usize + 1).next_back();
    let mut pair = [NodeId(0), first_new.map_or(NodeId(0), |it| it.id)];
    for (_, leader, it) in latest_notes(moment, &kinds) {
        let [change, second, third, _] = it.args;
        if let Some((_, cell)) = rounds.last_mut() {
            let is_short = it.kind == note::HAS_CAUGHT_UP;
            let words = if let Value::Span(took) = second {
                let id = if is_short { "short-round" } else { "long-round" };
                saying(id, Span::millis((took.0 + 500) / 1000))
            } else {
                saying("silent", second)
            };
            *cell = Cell::new(words, if is_short { Tint::Good } else { Tint::Warning }, true);
        }
        let open = |count: usize| Cell::new(saying("round", count as u64), Tint::Plain, false);
        if it.kind == note::STARTS_CATCH_UP {
            rounds = Vec::from([(number(second), open(1))]);
            let is_added = |it: &NodeId| change == MembershipChange::Add(*it).label().into();
            pair =
                [leader, moment.members.iter().map(|it| it.id).find(is_added).unwrap_or(pair[1])];
        } else if it.kind == note::STARTS_ROUND {
            rounds.push((number(third), open(rounds.len() + 1)));
        }
    }
    grid.title = saying("limit", limit);
    grid.rows = pair.map(|it| (Phrase::of(it), Some(it))).into();
    grid.rows.push((Phrase::new("rounds"), None));
    let last = moment.storages.iter().map(|it| logs::log_of(it).0.last_index()).max().unwrap_or(0);
    for (index, column) in (0..=last).rev().zip(grid.columns.iter_mut().rev()) {
        let mut cell = rounds.iter().find(|it| index <= it.0).map(|it| it.1.clone());
        if let Some(cell) = cell.as_mut().filter(|_| rounds.iter().all(|it| it.0 != index)) {
            (cell.text, cell.joins_next) = (Phrase::default(), true);
        }
        let [mut model, copy] = pair.map(|it| column.cells.get_mut(it.index())?.take());
        if let Some(model) = model.as_mut().filter(|it| it.tint == Tint::Hue(1)) {
            model.tint = Tint::Plain;
        }
        (column.cells, column.quorum) = (Vec::from([model, copy, cell]), None);
    }
    grid
}
