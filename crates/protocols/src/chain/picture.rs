//! The picture: the servers in a row with their copies, an arrow from each to the one that it takes
//! to be next, the view service, and what the clients were told.

use super::config::Sabotage;
use super::node_state::{Node, Server};
use super::protocol_info::role;
use super::{Chain, Disk, show};
use crate::shared::kv::kv_picture;
use crate::shared::replication::group_picture::{server_card, servers, service_card, watched};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec};

pub(super) fn illustrate(moment: &Illustrated<'_, Chain>) -> Illustration {
    let (mut picture, mut traces) = (Illustration::default(), Vec::new());
    let group = &moment.config.group;
    for (member, node, disk) in moment.nodes() {
        let (server, service) = match node {
            Some(Node::Server(server)) => (Some(server), None),
            Some(Node::ViewService(service)) => (None, Some(service)),
            None => (None, None),
        };
        let next = server.filter(|it| it.is_in_chain()).and_then(|it| it.neighbours()[1]);
        traces.extend(next.map(|next| Trace::arrow(member.id, next, Tint::Plain)));
        traces.extend(service.iter().flat_map(|service| watched(group, service)));
        picture.cards.push(if member.id == group.view_service() {
            let chain: Vec<NodeId> = disk.view.servers().collect();
            let row = Row::disk("chain", servers(&chain, Tint::Plain));
            service_card(Sign::new("Eye"), group, service, Vec::from([row]))
        } else {
            card(member, node, server, disk)
        });
    }
    let column = |half_steps: u32| u8::try_from(half_steps).unwrap_or(u8::MAX);
    let row = group.servers().map(|server| [column(2 * server.0), 0]);
    picture.structure = Structure::Places(row.chain([[column(group.servers - 1), 1]]).collect());
    picture.traces = Some(traces);
    let requests = moment.past.requests();
    // Where a promise is given up, the order of requests matters more than how long they take.
    let (figure, share) = if moment.config.sabotage == Sabotage::default() {
        (Figure::Bars(kv_picture::waits(moment, &requests)), 20)
    } else {
        (Figure::Lanes(kv_picture::history::<Chain>(group.servers().collect(), &requests)), 30)
    };
    picture.figure = Some(figure);
    picture.figure_place = FigurePlace::Below(share);
    picture
}

fn card(member: &NodeSpec, node: Option<&Node>, server: Option<&Server>, disk: &Disk) -> Card {
    let (sign, status) = match show::node_view(node, disk, member).role {
        role::HEAD => (Sign::new("LogIn"), Some("is-head")),
        role::TAIL => (Sign::new("LogOut"), Some("is-tail")),
        role::OUTSIDE => (Sign::SERVER, Some("is-outside")),
        _ => (Sign::SERVER, None),
    };
    let mut card = server_card(sign, server.map(|server| &server.replica), disk);
    card.status = status.map(Phrase::new);
    card
}
