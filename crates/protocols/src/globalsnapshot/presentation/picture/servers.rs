//! The servers with their balances and what they have recorded, and the channels between them.

use super::count::Count;
use super::{MAGNIFIED_MAX, MONEY, Moment, card, dollars};
use crate::globalsnapshot::Content as Sent;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Content, Density, Illustration, Phrase, Row, Tint, Trace};

pub(super) fn illustrate(moment: &Moment<'_>, count: &Count<'_>) -> Illustration {
    let mut picture = Illustration::default();
    let servers = moment.node_ids();
    let amount = |amount: Option<u64>, tint| {
        amount.map_or(Content::Nothing, |amount| Content::Words(dollars(amount), tint))
    };
    for &server in &servers {
        let (mut card, counted) = (card(server, count), count.of(server));
        let caught =
            counted.and_then(|it| it.part).map(|part| u64::from(part.part() - part.balance));
        card.rows.extend([
            Row::disk("balance-now", Content::plain(dollars(count.disks[server.index()].balance))),
            Row::disk("recorded", amount(counted.map(|it| it.balance), Tint::Good)),
            Row::disk("caught", amount(caught.filter(|caught| *caught > 0), MONEY)),
        ]);
        picture.cards.push(card);
    }
    let pairs = servers.iter().flat_map(|one| servers[..one.index()].iter().map(|it| (*it, *one)));
    let channel = |(one, other)| {
        let stuck = stuck(moment, count, one, other).or_else(|| stuck(moment, count, other, one));
        stuck.unwrap_or_else(|| Trace::line(one, other))
    };
    picture.traces = Some(pairs.map(channel).collect());
    picture.tally = Some(count.sum(moment));
    picture.density = (servers.len() <= MAGNIFIED_MAX).then_some(Density::Medium);
    picture.has_quiet_clients = true;
    picture
}

/// An arrow for the next message on a channel, if it was lost and waits to be sent again.
fn stuck(moment: &Moment<'_>, count: &Count<'_>, from: NodeId, to: NodeId) -> Option<Trace> {
    let received = count.disks[to.index()].channels.get(from.index())?.received;
    let outgoing = count.disks[from.index()].channels.get(to.index())?;
    let words = match outgoing.unacknowledged.get(&(received + 1))? {
        Sent::Money { amount } => Phrase::new("in-transit").with("amount", *amount),
        Sent::Marker { .. } => Phrase::new("sent-marker"),
        Sent::Report { .. } => Phrase::new("sent-report"),
        Sent::Question { .. } => Phrase::new("sent-question"),
    };
    let is_moving =
        moment.in_flight.iter().any(|(sender, receiver, _)| (*sender, *receiver) == (from, to));
    (!is_moving).then(|| Trace::arrow(from, to, Tint::Warning).weak().saying(words))
}
