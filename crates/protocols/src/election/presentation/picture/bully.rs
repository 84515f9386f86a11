//! Who follows whom by the bully algorithm.

use super::{Moment, settled_leader, tint};
use crate::election::protocol_info::note;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Illustration, Phrase, Region, Tint, Trace};

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let servers = moment.node_ids();
    picture.traces = Some(servers.iter().filter_map(|server| following(moment, *server)).collect());
    picture.has_much_traffic = true;
    picture.regions.extend(unasked(moment));
    // A server whose last news is that it has lost the lead says so.
    let notes = moment.notes(&[note::LEADS, note::FOLLOWS]);
    for (server, card) in servers.into_iter().zip(&mut picture.cards) {
        let own = notes.iter().rev().filter(|noted| noted.node == server).map(|noted| noted.kind);
        if own.take(2).eq([note::FOLLOWS, note::LEADS]) && settled_leader(moment, server).is_some()
        {
            card.status = Some(Phrase::new("deposed"));
            card.tint = Some(Tint::Warning);
        }
    }
}

/// An arrow from a server to its leader, while that is up.
fn following(moment: &Moment<'_>, server: NodeId) -> Option<Trace> {
    let config = moment.config;
    let leader =
        settled_leader(moment, server).filter(|leader| moment.memory(*leader).is_some())?;
    Some(match config.number(server) > config.number(leader) {
        true => Trace::arrow(server, leader, Tint::Warning).saying(Phrase::new("follows-it")),
        false => Trace::arrow(server, leader, tint(config, leader)),
    })
}

/// Where leaders do not ask, an area around the servers that are higher than the highest leader.
fn unasked(moment: &Moment<'_>) -> Option<Region> {
    let (config, mut servers) = (moment.config, moment.node_ids());
    let leaders =
        servers.iter().filter(|server| settled_leader(moment, **server) == Some(**server));
    let leader = leaders.map(|leader| config.number(*leader)).max()?;
    servers.retain(|server| config.sabotage.skip_question && config.number(*server) > leader);
    let name = Phrase::new("unasked").with("leader", leader);
    (!servers.is_empty()).then(|| Region::new(name, servers, Tint::Warning))
}
