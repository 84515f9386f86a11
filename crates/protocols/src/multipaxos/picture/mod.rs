//! The pictures: the servers beside their logs, by ballot, by request or after phase 1; the quorums
//! as areas; and timelines of round trips, of ballots, of leases and of clients.

mod ballots;
mod cards;
mod clients;
mod lease_events;
mod leases;
mod logs;
mod quorums;
mod rounds;
mod votes;

use super::MultiPaxos;
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Structure, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

type Moment<'a> = Illustrated<'a, MultiPaxos>;

/// What a picture is about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Focus {
    Logs,
    Phases,
    Requests,
    Votes,
    Quorums,
    Rounds,
    Ballots,
    Leases,
    Clients,
}

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let focus = match moment.focus {
        "phases" => Focus::Phases,
        "requests" => Focus::Requests,
        "votes" => Focus::Votes,
        "quorums" => Focus::Quorums,
        "rounds" => Focus::Rounds,
        "ballots" => Focus::Ballots,
        "leases" | "lease-clocks" => Focus::Leases,
        "clients" => Focus::Clients,
        _ => Focus::Logs,
    };
    let (mut picture, config) = (Illustration::default(), moment.config);
    picture.cards = cards::all(moment, focus);
    (picture.has_much_traffic, picture.hue_field) = (true, Some("command"));
    picture.has_quiet_clients = focus != Focus::Clients;
    let servers = u16::try_from(config.servers).unwrap_or(u16::MAX);
    picture.stage_needed = Some([820, servers.saturating_mul(50).saturating_add(230)]);
    let lanes = match focus {
        Focus::Logs | Focus::Phases | Focus::Requests | Focus::Votes => {
            let grid = if focus == Focus::Phases {
                logs::with_reports(moment)
            } else if focus == Focus::Requests {
                logs::with_effects(moment)
            } else if focus == Focus::Votes {
                votes::grid(moment)
            } else {
                logs::grid(moment, false)
            };
            (picture.figure, picture.traces) = (Some(Figure::Grid(grid)), Some(Vec::new()));
            if servers == 3 && focus != Focus::Logs {
                // Each stands at the height of its row.
                picture.structure = Structure::Places([[0, 0], [1, 1], [0, 2]].into());
            }
            let (share, stage) = if servers <= 3 { (52, [780, 450]) } else { (52, [900, 500]) };
            (picture.figure_place, picture.stage_needed) = (FigurePlace::Right(share), Some(stage));
            return picture;
        }
        Focus::Quorums => {
            let needs = Phrase::new("needs").with("promises", config.phase1_quorum.enough);
            let needs = needs.with("votes", config.phase2_quorum.enough);
            picture.tally = Some((needs.with("servers", config.servers), Tint::Plain));
            picture.structure = Structure::Places(quorums::places(moment));
            (picture.regions, picture.traces) = (quorums::regions(moment), Some(Vec::new()));
            return picture;
        }
        Focus::Ballots => {
            picture.stage_needed = Some(if servers <= 3 { [820, 460] } else { [900, 500] });
            ballots::lanes(moment)
        }
        Focus::Rounds => rounds::lanes(moment),
        Focus::Leases => leases::lanes(moment),
        Focus::Clients => clients::lanes(moment),
    };
    (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    picture
}

fn servers(moment: &Moment<'_>) -> Vec<NodeId> {
    moment.members.iter().map(|member| member.id).collect()
}

/// The latest notes of these kinds.
fn notes(moment: &Moment<'_>, kinds: &[u8]) -> Vec<PastNote> {
    latest(moment.past.notes(kinds))
}

/// The messages of these kinds that a server has handled: when, from whom, and when the message was
/// sent that they answer.
fn arrivals(moment: &Moment<'_>, node: NodeId, ids: &[&str]) -> Vec<(Time, NodeId, Option<Time>)> {
    let kinds = <MultiPaxos as faultline_kernel::Protocol>::INFO.messages;
    let all = moment.past.arrivals(node).into_iter();
    let wanted = all.filter(|it| ids.contains(&kinds[usize::from(it.kind)].id));
    wanted.map(|it| (it.time, it.from, it.asked)).collect()
}

/// The colour of the value that a command in a note writes.
fn tint_of(command: Value) -> Tint {
    let Value::Label(text) = command else { return Tint::Plain };
    let number = text.as_str().rsplit(|it: char| !it.is_ascii_digit()).next();
    number.and_then(|it| it.parse().ok()).map_or(Tint::Plain, Tint::Hue)
}
