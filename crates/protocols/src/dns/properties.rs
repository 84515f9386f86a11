//! What must hold at every moment, checked whenever a node has changed.

use super::node_state::{Given, Resolver};
use super::protocol_info::property;
use super::{Address, Config, DomainName, NameService, Node, Zone};
use crate::shared::collections::ttl_cache::Originals;
use crate::shared::declare::progress_deadlines::{is_late, stable_period, waiting_since};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, RequestId, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// The addresses that the names have had, and until when.
    originals: Originals<DomainName, Option<Address>>,
    resolvers: Vec<ObservedResolver>,
}

/// What the checker remembers of a resolver.
#[derive(Clone, Hash, Debug, Default)]
struct ObservedResolver {
    /// How many answers it had given.
    answers: u32,
    /// The first client that waits, and since when that has been the first.
    first: Option<(RequestId, Time)>,
}

impl PropertyChecker<NameService> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, NameService>,
        violations: &mut Violations,
    ) {
        self.resolvers.resize(cluster.storages.len(), ObservedResolver::default());
        let owner = cluster.config.server_of(Zone::Example);
        if changed == owner {
            let addresses = &cluster.disk(owner).addresses;
            self.originals.observe_disk(addresses, DomainName::first_address, cluster.now);
        }
        if let Some(Node::Resolver(resolver)) = cluster.node(changed) {
            check_answer(self, changed, resolver, cluster, violations);
            check_first_client(self, changed, resolver, cluster, violations);
        }
    }
}

/// What a resolver has told clients comes from the owner of the name. If the resolver has
/// remembered it, that was right less than a time to live ago.
fn check_answer(
    state: &mut CheckerState,
    changed: NodeId,
    resolver: &Resolver,
    cluster: &ClusterState<'_, NameService>,
    violations: &mut Violations,
) {
    let observed = &mut state.resolvers[changed.index()].answers;
    let known = core::mem::replace(observed, resolver.answers);
    let given = resolver.last_given.filter(|_| resolver.answers != known);
    let Some(Given { name, address, from_cache }) = given else { return };
    let owner = Some(cluster.config.server_of(Zone::Example));
    let place = resolver.answers.into();
    let first = name.first_address();
    match state.originals.wrong_for(name, address, first, cluster.now) {
        None => violations.report(property::FROM_THE_OWNER, place, changed, owner),
        Some(wrong_for) if from_cache && wrong_for > ttl(cluster.config, address) => {
            violations.report(property::NEVER_TOO_OLD, place, changed, owner);
        }
        Some(_) => {}
    }
}

fn ttl(config: &Config, address: Option<Address>) -> Span {
    if address.is_some() { config.ttl } else { config.negative_ttl }
}

/// If some client never gets an answer, it becomes the first that waits, and remains it.
fn check_first_client(
    state: &mut CheckerState,
    changed: NodeId,
    resolver: &Resolver,
    cluster: &ClusterState<'_, NameService>,
    violations: &mut Violations,
) {
    let first = resolver.lookups.values().flat_map(|lookup| &lookup.clients).min().copied();
    let observed = &mut state.resolvers[changed.index()].first;
    *observed = waiting_since(observed.take(), first, cluster.now);
    let (Some((client, since)), Some(period)) = (*observed, stable_period(cluster)) else { return };
    if is_late(cluster.now, period, since, deadline(cluster.config, period)) {
        violations.report(property::ANSWERED_IN_TIME, client.0.into(), changed, None);
    }
}

/// If a fault has destroyed a message, the resolver repeats its question at the next or the second
/// next time. Then it asks the other servers.
fn deadline(config: &Config, period: StablePeriod) -> Span {
    const RETRIES: u64 = 3;
    const MESSAGES: u64 = 2 * Zone::ALL.len() as u64 + 2;
    Span(RETRIES * config.retry.0 + MESSAGES * period.max_delay.0)
}
