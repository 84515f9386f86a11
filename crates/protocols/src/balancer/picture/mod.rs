//! The picture: each server with its queue, what the balancer believes of them, and a figure.

mod checks;
mod figures;
mod passes;
mod reserve;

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
use faultline_kernel::{NodeId, NodeSpec, Value};

/// So many servers stand in one column, and the balancer's card lists them.
const COLUMN_MAX: u32 = 6;
/// With more servers than these, no stage has space for a row of each.
const ROWS_MAX: u32 = 16;
/// A queue of this length is the first thing to see.
const OVERLOADED_MIN: usize = 8;

type Moment<'a> = Illustrated<'a, LoadBalancing>;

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
    arrange(&mut picture, config);
    let shows_pick = moment.focus == "picks" || config.reported_loads;
    let next = fewest(config, balancer).filter(|_| shows_pick);
    picture.traces = Some(traces(config, balancer, draw, next));
    let is_listed = config.servers <= ROWS_MAX;
    picture.has_much_traffic = true;
    picture.has_quiet_clients = true;
    if matches!(moment.focus, "checks" | "passes") && config.servers <= COLUMN_MAX {
        show_lanes(&mut picture, moment, balancer);
        return picture;
    }
    if moment.focus == "draws" && is_listed {
        picture.figure = Some(Figure::Grid(figures::piles(moment, balancer, draw)));
        (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some([780, 460]));
        return picture;
    }
    let is_dense = config.servers > 4 || config.database.is_some();
    picture.stage_needed = (!is_dense).then_some([780, 460]);
    let (figure, percent) = match moment.focus {
        "queues" if is_listed && config.database.is_some() => {
            let servers = 0..=config.servers as usize;
            picture.cards[servers].iter_mut().for_each(|card| card.rows.clear());
            (Figure::Bars(figures::queue_lengths(moment)), 40)
        }
        "queues" if is_listed => {
            picture
                .cards
                .iter_mut()
                .skip(config.reported_loads.into())
                .for_each(|it| it.rows.clear());
            picture.stage_needed = (!is_dense).then_some([880, 460]);
            (Figure::Grid(figures::queues(moment)), if is_dense { 42 } else { 46 })
        }
        "picks" if is_listed => {
            show_picks(&mut picture, moment, balancer, draw);
            if config.servers > COLUMN_MAX {
                picture.stage_needed = Some([820, 500]);
                return picture;
            }
            (Figure::Bars(figures::shares(moment)), 36)
        }
        "reserve" => {
            picture.cards[BALANCER.index()].rows.clear();
            (Figure::Tree(reserve::board(moment)), 56)
        }
        "answers" => {
            picture.cards[BALANCER.index()].rows.clear();
            picture.tally = config.database.is_none().then(|| capacity(moment));
            picture.has_quiet_clients = false;
            (Figure::Chart(figures::answers(moment)), 52)
        }
        _ => {
            picture.has_quiet_clients = false;
            (Figure::Histogram(figures::waits(moment)), 30)
        }
    };
    (picture.figure, picture.figure_place) = (Some(figure), FigurePlace::Right(percent));
    picture
}

/// A single server stands beside the balancer, and many on both sides of it.
fn arrange(picture: &mut Illustration, config: &Config) {
    if config.database.is_none() && (COLUMN_MAX + 1..=2 * COLUMN_MAX).contains(&config.servers) {
        picture.structure = on_both_sides(config.servers);
    }
    if (config.servers, config.database) == (1, None) {
        picture.structure = Structure::Places(Vec::from([[0, 0], [1, 0]]));
    }
}

fn show_lanes(picture: &mut Illustration, moment: &Moment<'_>, balancer: Option<&Balancer>) {
    picture.cards.iter_mut().for_each(|card| card.rows.clear());
    let lanes = if moment.focus == "checks" {
        checks::lanes(moment)
    } else {
        passes::lanes(moment, balancer)
    };
    picture.figure = Some(Figure::Lanes(lanes));
    (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some([780, 460]));
}

/// Each server has the requests that the balancer counts for it. The one that it picks is filled.
fn show_picks(
    picture: &mut Illustration,
    moment: &Moment<'_>,
    balancer: Option<&Balancer>,
    draw: Option<Draw>,
) {
    picture.cards[BALANCER.index()].rows.clear();
    for (server, card) in balancer.iter().flat_map(|it| &it.servers).zip(&mut picture.cards[1..]) {
        let load = server.load(moment.config) as usize;
        card.rows = Vec::from([Row::memory("counted", dots(repeat(Tint::Hue(1)), load))]);
    }
    let picked = draw.map(|it| it[0].0).or_else(|| fewest(moment.config, balancer));
    if let Some(card) = picked.map(|it| &mut picture.cards[it.index()]) {
        (card.tint, card.is_filled) = (Some(Tint::Good), true);
    }
    for server in nodes(moment.config.server_numbers()) {
        let work = Phrase::new("needs").with("work", moment.config.work_of(server));
        picture.cards[server.index()].status = Some(work);
    }
}

/// The server that will get the next request, if one alone has the fewest.
fn fewest(config: &Config, balancer: Option<&Balancer>) -> Option<NodeId> {
    let servers = &balancer.filter(|_| config.policy == Policy::LeastRequests)?.servers;
    let used = || nodes(config.server_numbers()).zip(servers).filter(|it| it.1.is_used(config));
    let least = used().map(|it| it.1.load(config)).min()?;
    let mut all = used().filter(|it| it.1.load(config) == least);
    all.next().filter(|_| all.next().is_none()).map(|it| it.0)
}

/// How many requests the running servers can do in a second.
fn capacity(moment: &Illustrated<'_, LoadBalancing>) -> (Phrase, Tint) {
    let running = reserve::running(moment);
    let words = counted("capacity", running.len()).with("rate", reserve::rate(moment, &running));
    (words, if running.is_empty() { Tint::Warning } else { Tint::Plain })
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
    card.status = Some(match worker.queue.len() {
        _ if is_slow => Phrase::new("is-slow"),
        0 => Phrase::new("is-idle"),
        count @ OVERLOADED_MIN.. => counted("is-overloaded", count),
        _ => Phrase::new("is-busy"),
    });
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

/// The links. Those to the servers of the last draw, or to the one that is next, are arrows.
fn traces(
    config: &Config,
    balancer: Option<&Balancer>,
    draw: Option<Draw>,
    next: Option<NodeId>,
) -> Vec<Trace> {
    let link = |(place, server): (usize, NodeId)| {
        let known = balancer.and_then(|it| it.servers.get(place));
        match draw.iter().flatten().position(|it| it.0 == server) {
            _ if known.is_some_and(|it| !it.is_used(config)) => {
                Trace::line(BALANCER, server).weak()
            }
            None if next == Some(server) => {
                Trace::arrow(BALANCER, server, Tint::Good).saying(Phrase::new("is-next"))
            }
            None if draw.is_some() || next.is_some() => Trace::line(BALANCER, server),
            Some(place) => {
                let (id, tint) =
                    if place == 0 { ("wins", Tint::Good) } else { ("loses", Tint::Hue(2)) };
                let words = Phrase::new(id).with("count", draw.map_or(0, |it| it[place].1));
                Trace::arrow(BALANCER, server, tint).saying(words)
            }
            None if config.servers <= COLUMN_MAX => Trace::arrow(BALANCER, server, Tint::Hue(1)),
            None => Trace::line(BALANCER, server),
        }
    };
    let servers = || nodes(config.server_numbers());
    let stored =
        servers().filter_map(|it| Some(Trace::arrow(it, config.database_node()?, Tint::Quiet)));
    servers().enumerate().map(link).chain(stored).collect()
}
