//! The picture: each server with its queue, what the balancer believes of them, and a figure.

mod checks;
mod figures;

use super::config::BALANCER;
use super::protocol_info::note;
use super::{Balancer, Config, LoadBalancing, Node, Policy, Server, Worker};
use crate::shared::declare::role_groups::nodes;
use crate::shared::declare::service_cards::{counted, dots, lettered};
use alloc::vec::Vec;
use core::iter::{once, repeat};
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign, Structure,
    Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Span, Value};

/// So many servers stand in one column, and the balancer's card lists them.
const COLUMN_MAX: u32 = 6;
/// With more servers than these, no stage has space for a row of each.
const ROWS_MAX: u32 = 16;
/// A queue of this length is the first thing to see.
const OVERLOADED_MIN: usize = 8;

/// Two servers with the numbers of their requests; first the one that was picked.
type Draw = [(NodeId, u64); 2];

pub(super) fn illustrate(moment: &Illustrated<'_, LoadBalancing>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let memory = moment.storages[BALANCER.index()].node.as_ref();
    let balancer = if let Some(Node::Balancer(it)) = memory { Some(it) } else { None };
    let draw = balancer.and_then(|_| last_draw(moment));
    for (member, node, ()) in moment.nodes() {
        picture.cards.push(match node {
            _ if member.id == BALANCER => balancer_card(config, balancer, draw),
            Some(Node::Worker(worker)) => worker_card(config, member, worker),
            Some(Node::Balancer(_)) | None => worker_card(config, member, &Worker::default()),
        });
    }
    if config.database.is_none() && (COLUMN_MAX + 1..=2 * COLUMN_MAX).contains(&config.servers) {
        picture.structure = on_both_sides(config.servers);
    }
    if (config.servers, config.database) == (1, None) {
        picture.structure = Structure::Places(Vec::from([[0, 0], [1, 0]]));
    }
    picture.traces = Some(traces(config, balancer, draw));
    let is_listed = config.servers <= ROWS_MAX;
    picture.has_much_traffic = true;
    // These grids already have a cell for each request.
    picture.has_quiet_clients = is_listed && matches!(moment.focus, "queues" | "passes");
    if moment.focus == "checks" && config.servers <= COLUMN_MAX {
        picture.cards.iter_mut().for_each(|card| card.rows.clear());
        picture.figure = Some(Figure::Lanes(checks::lanes(moment)));
        (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some([780, 460]));
        picture.has_quiet_clients = true;
        return picture;
    }
    let is_dense = config.servers > 4 || config.database.is_some();
    let (figure, percent) = match moment.focus {
        "queues" if is_listed => {
            // The balancer keeps its counts only if it picks by them, and they are the subject.
            let has_counts = !matches!(config.policy, Policy::Random | Policy::RoundRobin)
                && config.database.is_none();
            picture.cards.iter_mut().skip(has_counts.into()).for_each(|card| card.rows.clear());
            (Figure::Grid(figures::queues(moment, balancer, draw)), if is_dense { 42 } else { 50 })
        }
        "passes" if is_listed => (Figure::Grid(figures::passes(moment, balancer)), 52),
        "answers" => {
            picture.cards[BALANCER.index()].rows.clear();
            picture.tally = config.database.is_none().then(|| capacity(moment));
            (Figure::Chart(figures::answers(moment)), 52)
        }
        _ => (Figure::Histogram(figures::waits(moment)), 30),
    };
    (picture.figure, picture.figure_place) = (Some(figure), FigurePlace::Right(percent));
    let is_wide = percent > 44 && moment.focus != "answers" && !figures::stay_short(config);
    picture.stage_needed = (!is_dense).then_some([if is_wide { 880 } else { 780 }, 460]);
    picture
}

/// How many requests the running servers can do in a second.
fn capacity(moment: &Illustrated<'_, LoadBalancing>) -> (Phrase, Tint) {
    let all = nodes(moment.config.server_numbers());
    let running: Vec<NodeId> =
        all.filter(|it| moment.storages[it.index()].node.is_some()).collect();
    let rate = |server: &NodeId| Span::seconds(1).0 / moment.config.work_of(*server).0.max(1);
    let words =
        counted("capacity", running.len()).with("rate", running.iter().map(rate).sum::<u64>());
    (
        words,
        if running.len() < moment.config.servers as usize { Tint::Warning } else { Tint::Plain },
    )
}

/// Two columns of servers, with the balancer between them.
fn on_both_sides(servers: u32) -> Structure {
    let servers = u8::try_from(servers).unwrap_or(u8::MAX);
    let rows = servers.div_ceil(2);
    let places = (0..servers).map(|rank| [rank / rows * 2, rank % rows * 2]);
    Structure::Places(once([1, rows - 1]).chain(places).collect())
}

fn balancer_card(config: &Config, balancer: Option<&Balancer>, draw: Option<Draw>) -> Card {
    let mut card = Card::new(Sign::new("Split"), Some(Phrase::new("balancer")));
    card.tint = Some(Tint::Plain);
    card.status = Some(Phrase::new(match config.policy {
        Policy::Random => "random",
        Policy::RoundRobin => "round-robin",
        Policy::LeastRequests => "least-requests",
        Policy::TwoChoices => "two-choices",
    }));
    if config.servers > COLUMN_MAX && config.policy == Policy::TwoChoices {
        let looks = [("is-picked", Tint::Good), ("is-not", Tint::Hue(2))];
        for ((server, load), (id, tint)) in draw.into_iter().flatten().zip(looks) {
            let words = Content::Words(Phrase::new(id).with("count", load), tint);
            card.rows.push(Row::new(Phrase::of(server), words));
        }
        card.rows.resize_with(looks.len(), Row::blank);
        return card;
    } else if config.servers > COLUMN_MAX {
        let open = balancer.map_or(0, |it| it.open.len() as u64);
        card.rows.push(Row::memory("open-requests", Content::plain(Phrase::of(open))));
        return card;
    }
    let belief = |server: &Server| {
        let load = server.load(config) as usize;
        match (server.silent, server.is_used(config)) {
            // If all servers are silent, requests go to them all the same.
            (true, false) if server.passed == 0 => {
                Content::Words(Phrase::new("is-unused"), Tint::Warning)
            }
            (true, _) => Content::Words(Phrase::new("is-silent"), Tint::Warning),
            _ if config.reported_loads => Content::plain(counted("reported", load)),
            _ => Content::plain(counted("open", load)),
        }
    };
    for (place, node) in nodes(config.server_numbers()).enumerate() {
        let known = balancer.and_then(|it| it.servers.get(place));
        card.rows.push(Row::new(Phrase::of(node), known.map_or(Content::Nothing, belief)));
    }
    card
}

fn worker_card(config: &Config, member: &NodeSpec, worker: &Worker) -> Card {
    let is_database = Some(member.id) == config.database_node();
    let mut card = match is_database {
        true => Card::new(Sign::new("Database"), Some(Phrase::new("database"))),
        false => Card::new(Sign::SERVER, Some(lettered("server", member.rank, config.servers))),
    };
    let is_slow = !is_database && config.work_of(member.id) > config.work;
    let status = match worker.queue.is_empty() {
        _ if is_slow => Phrase::new("is-slow"),
        true => Phrase::new("is-idle"),
        false => Phrase::new("is-busy"),
    };
    card.status = Some(status.with("done", worker.done));
    card.is_filled = worker.queue.len() >= OVERLOADED_MIN;
    card.tint = Some(if is_slow || card.is_filled { Tint::Warning } else { Tint::Hue(1) });
    // The first request is being worked on.
    let tints = once(Tint::Good).chain(repeat(Tint::Hue(1)));
    // The smallest card has no space for a label beside the queue.
    let is_narrow = config.servers > COLUMN_MAX || config.database.is_some();
    let label = if is_narrow { Phrase::default() } else { Phrase::new("queue") };
    card.rows.push(Row::new(label, dots(tints, worker.queue.len())));
    card
}

/// The two servers that the balancer compared last.
fn last_draw(moment: &Illustrated<'_, LoadBalancing>) -> Option<Draw> {
    match moment.past.notes(&[note::DRAWS]).pop()?.2.args {
        [Value::Node(one), Value::Number(first), Value::Node(other), Value::Number(second)] => {
            let (one, other) = ((one, first), (other, second));
            Some(if second < first { [other, one] } else { [one, other] })
        }
        _ => None,
    }
}

/// The links. Those to the servers of the last draw are arrows.
fn traces(config: &Config, balancer: Option<&Balancer>, draw: Option<Draw>) -> Vec<Trace> {
    let link = |(place, server): (usize, NodeId)| {
        let known = balancer.and_then(|it| it.servers.get(place));
        match draw.iter().flatten().position(|it| it.0 == server) {
            _ if known.is_some_and(|it| !it.is_used(config)) => {
                Trace::line(BALANCER, server).weak()
            }
            None if draw.is_some() => Trace::line(BALANCER, server),
            Some(0) => Trace::arrow(BALANCER, server, Tint::Good),
            Some(_) => Trace::arrow(BALANCER, server, Tint::Hue(2)).weak(),
            None if config.servers <= COLUMN_MAX => Trace::arrow(BALANCER, server, Tint::Hue(1)),
            None => Trace::line(BALANCER, server),
        }
    };
    let servers = || nodes(config.server_numbers());
    let stored = servers().filter_map(|it| Some(Trace::line(it, config.database_node()?)));
    servers().enumerate().map(link).chain(stored).collect()
}
