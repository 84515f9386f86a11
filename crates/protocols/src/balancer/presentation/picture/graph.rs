//! The graph: the queue of each server, and what the balancer believes about it.

use super::capacity::{mean_wait, requests};
use super::{Moment, OVERLOADED_MIN, REQUEST, balancer, known, queue_len, servers, worker};
use crate::balancer::Policy;
use crate::balancer::config::BALANCER;
use crate::shared::presentation::picture_parts::{labelled, named};
use crate::shared::presentation::service_cards::{counted, dots, lettered, millis};
use crate::shared::presentation::service_graph::{linked, needing_each, set_status};
use alloc::vec;
use alloc::vec::Vec;
use core::iter::{once, repeat};
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};
use faultline_kernel::{NodeId, NodeSpec, Span};

/// So many servers stand in one column.
const COLUMN_MAX: usize = 6;
/// From so many nodes on, the graph has bare discs.
const DISCS_FROM: usize = 20;

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (servers, database) = (servers(moment), moment.config.database_node());
    let workers = moment.members[1..].iter().map(|member| worker_card(moment, member));
    let mut cards: Vec<Card> = once(balancer_card(moment)).chain(workers).collect();
    let stored =
        servers.iter().filter_map(|server| Some(Trail::arrow(*server, database?, Tint::Quiet)));
    let links = servers.iter().map(|server| belief(moment, *server)).chain(stored).collect();
    let count = servers.len();
    let mut tiers = vec![vec![BALANCER], servers];
    tiers.extend(database.map(|node| vec![node]));
    let mut graph = needing_each(3, &tiers);
    graph.routine = Some(Phrase::new("traffic"));
    if cards.len() >= DISCS_FROM {
        graph.key = colour_discs(&mut cards, moment);
    }
    let has_two_columns = database.is_none() && (COLUMN_MAX + 1..=2 * COLUMN_MAX).contains(&count);
    let structure =
        if has_two_columns { two_columns(count as u8) } else { Structure::Tiers(tiers) };
    linked(cards, links, structure, graph)
}

/// So many servers in two columns, with the balancer between them.
fn two_columns(count: u8) -> Structure {
    let rows = count.div_ceil(2);
    let places = (0..count).map(|rank| [rank / rows * 2, rank % rows * 2]);
    Structure::Places(once([1, rows - 1]).chain(places).collect())
}

fn balancer_card(moment: &Moment<'_>) -> Card {
    let policy = Phrase::new(match moment.config.policy {
        Policy::Random => "random",
        Policy::RoundRobin => "round-robin",
        Policy::LeastRequests => "least-requests",
        Policy::TwoChoices => "two-choices",
    });
    let mut card = named(Sign::new("Split"), Phrase::new("balancer"), policy, Some(Tint::Plain));
    card.rows.extend(servers_in_use(moment).into_iter().chain(average_wait(moment)));
    card
}

/// Shows the queues as colours, and returns what these mean.
fn colour_discs(cards: &mut [Card], moment: &Moment<'_>) -> Vec<Cell> {
    let balancer = labelled("balancer", Tint::Quiet, true);
    let idle = labelled("is-idle", Tint::Quiet, false);
    let busy = labelled("is-busy", REQUEST, true);
    let overloaded = labelled("has-too-much", Tint::Warning, true);
    for (card, node) in cards.iter_mut().zip(moment.node_ids()) {
        let look = match queue_len(moment, node) {
            _ if node == BALANCER => &balancer,
            0 => &idle,
            OVERLOADED_MIN.. => &overloaded,
            _ => &busy,
        };
        (card.tint, card.is_filled) = (Some(look.tint), look.filled);
    }
    vec![balancer, idle, busy, overloaded]
}

fn servers_in_use(moment: &Moment<'_>) -> Option<Row> {
    let servers = &balancer(moment)?.servers;
    let used = servers.iter().filter(|server| server.is_used(moment.config)).count();
    let tint = if used < servers.len() { Tint::Warning } else { Tint::Plain };
    let share = counted("of-servers", used).with("whole", moment.config.servers);
    Some(Row::memory("uses", Content::Words(share, tint)))
}

fn average_wait(moment: &Moment<'_>) -> Option<Row> {
    let mean = mean_wait(&requests(moment), moment.now)?;
    let nearest_millis = millis(mean + Span(500));
    let wait = Phrase::new("millis").with("count", nearest_millis);
    Some(Row::memory("answers-in", Content::plain(wait)))
}

fn worker_card(moment: &Moment<'_>, member: &NodeSpec) -> Card {
    let (config, node, queued) = (moment.config, member.id, queue_len(moment, member.id));
    let mut card = if Some(node) == config.database_node() {
        Card::new(Sign::new("Database"), Some(Phrase::new("database")))
    } else {
        Card::new(Sign::SERVER, Some(lettered("server", member.rank, config.servers)))
    };
    if node == NodeId(config.servers) && config.slow > 1 {
        set_status(
            &mut card,
            Phrase::new("times-slower").with("times", config.slow),
            Tint::Warning,
        );
    } else if queued >= OVERLOADED_MIN {
        set_status(&mut card, Phrase::new("has-too-much"), Tint::Warning);
    } else if let Some(worker) = worker(moment, node) {
        set_status(&mut card, Phrase::new("has-served").with("count", worker.done), Tint::Plain);
    }
    card.is_filled = queued >= OVERLOADED_MIN;
    let served = worker(moment, node).map_or(0, |worker| worker.done);
    let mut queue = Row::memory("queue", dots(repeat(REQUEST), queued)).in_round(served.into());
    queue.is_served = true;
    card.rows.push(queue.showing(&["queue"]));
    card.box_lines = Some(2);
    card
}

/// The link to a server, with what the balancer goes by when it picks one.
fn belief(moment: &Moment<'_>, node: NodeId) -> Trail {
    let (config, line) = (moment.config, Trail::line(BALANCER, node));
    let Some(server) = known(moment, node) else { return line };
    let silence = moment.clocks[BALANCER.index()].since(server.heard);
    let compares = matches!(config.policy, Policy::LeastRequests | Policy::TwoChoices);
    let arrow = |tint| Trail::arrow(BALANCER, node, tint);
    if !server.is_used(config) {
        line.weak().saying(Phrase::new("counts-as-failed"))
    } else if config.check.is_some_and(|check| silence > check + check) {
        arrow(Tint::Warning).saying(Phrase::new("silent-for").with("millis", millis(silence)))
    } else if moment.memory(node).is_none() {
        arrow(Tint::Warning).saying(Phrase::new("still-used"))
    } else if compares {
        let id = if config.reported_loads { "reported" } else { "open" };
        arrow(Tint::Quiet).saying(Phrase::new(id).with("count", server.load(config)))
    } else {
        arrow(Tint::Quiet)
    }
}
