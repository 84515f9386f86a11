//! The service as its clients see it: the copies of the data, and below them what was asked and
//! answered.

use super::super::quorum::majority;
use super::super::{Command, ReadMode, note};
use super::servers::{self, log_of};
use super::{DETAILED_SERVERS_MAX, Moment, cards, log_grid, past, share};
use alloc::{vec, vec::Vec};
use faultline_kernel::illustration::{
    Band, Content, Density, Figure, FigurePlace, Illustration, LaneMessages, Lanes, Phrase, Row,
    Structure, Tint,
};
use faultline_kernel::{NodeId, Time};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    // Terms and replies matter to clients only if a leader has to check that it still leads.
    let checks_leader = moment.config.read_mode != ReadMode::Log || moment.config.check_quorum;
    let mut picture = if checks_leader { with_leadership(moment) } else { with_copies(moment) };
    picture.traces = Some(Vec::new());
    picture.figure = Some(Figure::Lanes(operations(moment)));
    picture.figure_place = FigurePlace::Below(25);
    picture.density = picture.density.and(Some(Density::Dense));
    picture
}

fn with_leadership(moment: &Moment<'_>) -> Illustration {
    let rows = |me| vec![cards::variables(moment, me, "applied"), cards::duty(moment, me)];
    let mut picture = cards::picture(moment, &rows);
    picture.structure = minority_and_majority(moment);
    picture
}

/// A few servers in columns of two, with a gap for the partition that a leader has to reckon with.
fn minority_and_majority(moment: &Moment<'_>) -> Structure {
    let servers = moment.config.servers;
    if moment.members.len() > DETAILED_SERVERS_MAX {
        return Structure::Ring;
    }
    let minority = u8::try_from(servers - majority(servers)).unwrap_or(0);
    let place = |rank: u8| match rank.checked_sub(minority) {
        None => [0, 1 + 4 * rank],
        Some(rank) => [5 + 3 * (rank / 2), 1 + 4 * (rank % 2)],
    };
    Structure::Places((0..).map(place).take(servers as usize).collect())
}

/// Each server with its copy of the data, or while a write waits with the last one that it has
/// stored. Above them stands how many have the last write.
fn with_copies(moment: &Moment<'_>) -> Illustration {
    let mut tally = <(Phrase, Tint)>::default();
    let mut is_waiting = false;
    if let Some(server) = servers::foremost(moment)
        && let index = server.node.log.last_index()
        && let Some(entry) = server.node.log.entry(index)
        && entry.command.written_key().is_some()
    {
        let voters = server.node.configuration().voters;
        let holders = server.holders(moment, index).intersection(voters);
        let (id, tint) = match servers::is_majority(voters, holders) {
            true => ("copies-are-majority", Tint::Good),
            false => ("copies-are-too-few", Tint::Warning),
        };
        let write = log_grid::text(&server.node.log, index, entry);
        tally = (share(id, holders.count(), voters.count()).with_phrase("name", write), tint);
        is_waiting = index > server.node.commit_index;
    }
    let mut picture = cards::picture(moment, &|me| match is_waiting {
        true => vec![stored(moment, me)],
        false => vec![cards::variables(moment, me, "its-copy")],
    });
    picture.cards.iter_mut().for_each(|card| card.chip = None);
    picture.hue_field = Some("entry");
    picture.tally = Some(tally);
    picture.has_quiet_clients = true;
    picture
}

/// The last entry of a log, if it sets a variable.
fn stored(moment: &Moment<'_>, me: NodeId) -> Row {
    let log = log_of(moment, me);
    let content = match log.entry(log.last_index()).map(|entry| entry.command) {
        Some(command @ Command::Put { value, .. }) => {
            Content::Words(Phrase::of(command.label()), cards::value_tint(value))
        }
        _ => Content::Nothing,
    };
    Row::disk("stored", content)
}

/// The operations of two clients, since when servers are down, and the times without a majority
/// after which a leader stepped down.
fn operations(moment: &Moment<'_>) -> Lanes {
    let mut lanes = Lanes::new(Vec::new());
    lanes.clients_above = 2;
    lanes.messages = LaneMessages::None;
    lanes.times_operations = true;
    let crashes = moment.past.crashes();
    for server in moment.node_ids().into_iter().filter(|it| moment.memory(*it).is_none()) {
        let words = Phrase::new("is-down").with("server", server);
        let crash = crashes.iter().rfind(|(_, crashed)| *crashed == server);
        lanes.bands.extend(crash.map(|(time, _)| Band::new(*time, words, Tint::Warning)));
    }
    let timeout = moment.config.election_timeout.max;
    for resignation in past::notes(moment, &[note::LOSES_QUORUM]) {
        let since = Time(resignation.time.0.saturating_sub(timeout.0));
        let words = Phrase::new("no-majority").with("duration", timeout);
        let mut band = Band::new(since, words, Tint::Warning);
        band.until = Some(resignation.time);
        lanes.bands.push(band);
    }
    lanes
}
