//! The lists of voters as areas, which overlap while the configuration changes (§6), and who is on
//! whose side.

use super::frames::next_to_commit;
use crate::raft::presentation::picture::past::{self, number};
use crate::raft::presentation::picture::servers::{self, Server, running};
use crate::raft::presentation::picture::{Moment, cards, has_newcomers, share, verdict};
use crate::raft::quorum::{ServerSet, majority};
use crate::raft::{Configuration, Node, Role, note};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustration, Phrase, Region, Tint};

/// More areas than these could not be told apart.
const AREAS_MAX: usize = 3;
/// The colours of the old list, the new one, and both together. The first two hues are left to the
/// first terms and servers, whose sides may take the place of these areas.
const OLD: Tint = Tint::Hue(6);
pub(super) const NEW: Tint = Tint::Hue(5);
pub(super) const JOINT: Tint = Tint::Hue(3);

/// A list of voters with its look.
struct List {
    voters: ServerSet,
    name: Phrase,
    tint: Tint,
}

/// What is being decided: an election, or an entry that is not safe yet.
#[derive(Clone, Copy)]
struct Decision<'a> {
    decider: Server<'a>,
    is_election: bool,
    in_favour: ServerSet,
}

/// Whether not all servers were voters at the start, or a leader has changed the list.
pub(super) fn have_changed(moment: &Moment<'_>) -> bool {
    let changes = [note::CHANGES_CONFIGURATION, note::CHANGES_JOINTLY];
    has_newcomers(moment.config) || !past::notes(moment, &changes).is_empty()
}

/// Draws the lists, or who is behind each of several servers that lead or are candidates. By lists
/// that differ, these may be majorities that do not overlap, as in Figure 10 of the paper.
pub(super) fn add_areas(moment: &Moment<'_>, picture: &mut Illustration) {
    let rivals: Vec<_> = running(moment).filter(|server| contends(server.node)).collect();
    if rivals.len() > 1 && servers::leader(moment).is_some() {
        picture.regions.extend(rivals.iter().take(AREAS_MAX).map(|rival| side_of(moment, *rival)));
    } else {
        let decision = decision(moment, rivals.last().copied());
        let areas = lists(moment).into_iter().take(AREAS_MAX).map(|list| area(list, decision));
        picture.regions.extend(areas);
        let learners = servers::in_force(moment).learners.iter().collect();
        picture.regions.push(Region::new(Phrase::new("learners"), learners, Tint::Plain));
        if let Some(Decision { decider, is_election: true, in_favour }) = decision {
            for voter in in_favour.iter().filter(|voter| *voter != decider.id) {
                picture.cards[voter.index()].status =
                    Some(Phrase::new("has-voted-for").with("candidate", decider.id));
            }
        }
    }
    picture.regions.extend(miscounted(moment));
    picture.trails = Some(Vec::new());
    // Boxes leave more space, where the other servers are sure to stand outside them.
    let are_boxes = moment.members.len() <= 3 || super::joins_slowly(moment.config);
    picture.regions.iter_mut().for_each(|region| region.is_tight = !are_boxes);
}

fn contends(node: &Node) -> bool {
    match &node.role {
        Role::Leader(_) => true,
        Role::Candidate(candidate) => !candidate.is_pre_vote,
        Role::Follower => false,
    }
}

/// Whether a server's latest support is its votes. The first election is not worth showing.
fn is_being_elected(moment: &Moment<'_>, server: Server<'_>) -> bool {
    server.node.current_term > 1 && (!server.leads() || past::is_new_leader(moment, server.id))
}

/// The servers of its term that have confirmed an entry to a server, or until one has, those whose
/// votes it has.
fn side_of(moment: &Moment<'_>, rival: Server<'_>) -> Region {
    let backers = match rival.node.leader_state() {
        Some(leader) if !is_being_elected(moment, rival) => running(moment)
            .filter(|other| other.node.current_term == rival.node.current_term)
            .map(|other| other.id)
            .filter(|other| *other == rival.id || leader.peers[other.index()].match_index > 0)
            .collect(),
        _ => past::votes(moment, rival.id),
    };
    let list = rival.node.configuration().all_voters();
    let name = verdict(["side-is-majority", "side-is-too-few"], list, backers);
    let servers = backers.intersection(list).iter().collect();
    Region::new(name.with("server", rival.id), servers, Tint::node(rival.id))
}

fn decision<'a>(moment: &Moment<'a>, contender: Option<Server<'a>>) -> Option<Decision<'a>> {
    if let Some(decider) = contender.filter(|server| is_being_elected(moment, *server)) {
        let in_favour = past::votes(moment, decider.id);
        return Some(Decision { decider, is_election: true, in_favour });
    }
    // While a server joins slowly, the frames in the logs count the copies.
    let decider = servers::foremost(moment).filter(|_| !super::joins_slowly(moment.config))?;
    let open = next_to_commit(moment, decider);
    let index = open.unwrap_or(decider.node.log.last_index());
    let in_favour = decider.holders(moment, index);
    let is_unsafe = open.is_some() || !decider.node.configuration().is_quorum(in_favour);
    is_unsafe.then_some(Decision { decider, is_election: false, in_favour })
}

/// The lists of the subject, the foremost server, and those who lead, contend or dissent.
fn lists(moment: &Moment<'_>) -> Vec<List> {
    let in_force = servers::in_force(moment).all_voters();
    let matters = |server: &Server<'_>| {
        (server.node.role != Role::Follower && in_force.contains(server.id))
            || server.leads()
            || cards::has_rival_list(moment, server.node)
            || moment.subject.required.contains(&server.id)
    };
    let mut lists: Vec<List> = Vec::new();
    for Server { id, node } in running(moment).filter(matters).chain(servers::foremost(moment)) {
        let Configuration { voters, old, .. } = node.configuration();
        let (name, tint) = match (node.configurations.last(), moment.config.joint) {
            (Some((0, _)), true) => ("old-list", OLD),
            (_, true) => ("new-list", NEW),
            (Some((0, _)) | None, _) => ("list-of", Tint::Plain),
            (Some((at, _)), _) => ("list-of", Tint::Hue(node.log.term_at(*at).unwrap_or(0).into())),
        };
        for (voters, name, tint) in [(old, "old-list", OLD), (voters, name, tint)] {
            if !voters.is_empty() && lists.iter().all(|list| list.voters != voters) {
                lists.push(List { voters, name: Phrase::new(name).with("server", id), tint });
            }
        }
    }
    if let ([only], false) = (&mut lists[..], moment.config.joint) {
        only.name = Phrase::new("voters");
    }
    lists
}

/// The area of a list says how many are in favour if it decides, and else how many it would take.
fn area(List { voters, name, tint }: List, decision: Option<Decision<'_>>) -> Region {
    let decides = |decision: &Decision<'_>| {
        let own = decision.decider.node.configuration();
        voters == own.old || voters == own.voters
    };
    let count = match decision.filter(decides) {
        Some(Decision { is_election: true, in_favour, .. }) => {
            verdict(["votes-are-majority", "votes-are-too-few"], voters, in_favour)
        }
        Some(Decision { in_favour, .. }) => {
            verdict(["copies-are-majority", "copies-are-too-few"], voters, in_favour)
        }
        None => share("majority-of-list", majority(voters.count()), voters.count()),
    };
    Region::new(count.with_phrase("name", name), voters.iter().collect(), tint)
}

/// The servers by whose copies one has committed its own removal, if they are no majority.
fn miscounted(moment: &Moment<'_>) -> Option<Region> {
    let left = past::notes(moment, &[note::LEAVES]).pop()?;
    let server = Server { id: left.node, node: moment.memory(left.node)? };
    let holders = server.holders(moment, number(&left, "index"));
    let name = Phrase::new("miscounted").with("server", server.id).with("count", holders.count());
    let region = Region::new(name, holders.iter().collect(), Tint::Warning);
    (!server.node.configuration().is_quorum(holders)).then_some(region)
}
