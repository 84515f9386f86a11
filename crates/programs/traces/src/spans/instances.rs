//! Gives each instance of a service its own node, so that messages between replicas are drawn.
//!
//! Instances with ids are always separated. Those that only differ in their host or process are
//! separated if they call each other, so that a pool of web servers remains one node.

use super::values::attribute;
use super::{Role, Span, tree};
use faultline_foreign::recording::{NAME_BYTES_MAX, NODES_MAX, shortened};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// With its name, these identify an instance of a service in OpenTelemetry.
const ID_KEYS: [&str; 2] = ["service.instance.id", "service.namespace"];
/// Attributes that say where a service runs, the most readable first.
const LOCATION_KEYS: [&str; 12] = [
    "k8s.pod.name",
    "container.name",
    "host.name",
    "hostname",
    "ip",
    "ipv4",
    "ipv6",
    "port",
    "container.id",
    "host.id",
    "process.pid",
    "client-uuid",
];

/// The attributes that may tell a span's process from others of its service.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Instance(Rc<[(&'static str, String)]>);

/// The spans of one service.
#[derive(Default)]
struct Service<'a> {
    instances: BTreeSet<&'a Instance>,
    /// The two ends of what may be a call or a message within the service.
    calls: BTreeSet<[&'a Instance; 2]>,
    /// Parents and children that must be in the same process.
    local_pairs: BTreeSet<[&'a Instance; 2]>,
}

pub(super) fn is_key(key: &str) -> bool {
    ID_KEYS.contains(&key) || LOCATION_KEYS.contains(&key)
}

/// Renames the services of spans to their instances. The remark is about those that stay together.
pub(super) fn separate(spans: &mut [Span]) -> Option<String> {
    let services = services(spans);
    let (mut node_count, mut merged_count) = (services.len(), 0);
    let mut keys_by_service = BTreeMap::new();
    for (name, service) in services {
        let keys = service.distinguishing_keys();
        let added = service.count_by(&keys) - 1;
        if added > 0 && node_count + added <= NODES_MAX {
            node_count += added;
            keys_by_service.insert(name.to_owned(), keys);
        } else if service.usable_keys().any(|key| service.count_by(&[key]) > 1) {
            merged_count += 1;
        }
    }
    for span in spans {
        let Some(keys) = keys_by_service.get(&span.service) else { continue };
        if span.peer == span.service {
            span.peer.clear();
        }
        let label = span.instance.label(keys);
        let is_whole_name = label.starts_with(&span.service);
        span.service = if is_whole_name { label } else { format!("{} {label}", span.service) };
    }
    (merged_count > 0)
        .then(|| format!("Services whose instances are drawn as one node: {merged_count}."))
}

fn services(spans: &[Span]) -> BTreeMap<&str, Service<'_>> {
    let mut services = BTreeMap::<&str, Service<'_>>::new();
    for span in spans {
        services.entry(&span.service).or_default().instances.insert(&span.instance);
    }
    if services.values().all(|service| service.instances.len() == 1) {
        return services;
    }
    let by_id: BTreeMap<_, _> = spans.iter().map(|span| (&span.id, span)).collect();
    for (span, parent) in spans.iter().zip(tree::parents(spans)) {
        let service = services.entry(&span.service).or_default();
        let pair = |other| same_service_pair(other, span);
        let with_parent = parent.and_then(|parent| pair(&spans[parent]));
        match span.role {
            Role::Client | Role::Producer => service.local_pairs.extend(with_parent),
            Role::Server | Role::Consumer | Role::Other => service.calls.extend(with_parent),
        }
        service.calls.extend(span.links.iter().filter_map(|link| pair(*by_id.get(link)?)));
    }
    services
}

fn same_service_pair<'a>(one: &'a Span, other: &'a Span) -> Option<[&'a Instance; 2]> {
    (one.service == other.service).then_some([&one.instance, &other.instance])
}

impl Instance {
    /// Takes each attribute from the first of these maps or lists that has it.
    pub(super) fn of(sources: &[&Value]) -> Self {
        let read = |key: &'static str| {
            let value = sources.iter().map(|it| attribute(it, key)).find(|it| !it.is_empty())?;
            Some((key, shortened(&value, NAME_BYTES_MAX)))
        };
        Self(ID_KEYS.into_iter().chain(LOCATION_KEYS).filter_map(read).collect())
    }

    fn get(&self, key: &str) -> Option<&str> {
        self.0.iter().find(|(name, _)| *name == key).map(|(_, value)| value.as_str())
    }

    fn label(&self, keys: &[&str]) -> String {
        keys.iter().filter_map(|key| self.get(key)).collect::<Vec<_>>().join(":")
    }
}

impl Service<'_> {
    /// The keys by which its instances are named. Each separates some that the earlier ones do not.
    fn distinguishing_keys(&self) -> Vec<&'static str> {
        let mut keys = Vec::new();
        for key in self.usable_keys() {
            let reveals_call = |[caller, receiver]: &[&Instance; 2]| {
                caller.get(key) != receiver.get(key) && caller.label(&keys) == receiver.label(&keys)
            };
            let adds_instances =
                self.count_by(&[&keys[..], &[key]].concat()) > self.count_by(&keys);
            if adds_instances && (ID_KEYS.contains(&key) || self.calls.iter().any(reveals_call)) {
                keys.push(key);
            }
        }
        keys
    }

    /// A value that is missing in some spans, or changes within a process as a client's port does,
    /// would make up messages.
    fn usable_keys(&self) -> impl Iterator<Item = &'static str> {
        ID_KEYS.into_iter().chain(LOCATION_KEYS).filter(move |key| {
            let is_stable =
                self.local_pairs.iter().all(|[one, other]| one.get(key) == other.get(key));
            self.instances.iter().all(|instance| instance.get(key).is_some())
                && (is_stable || ID_KEYS.contains(key))
        })
    }

    fn count_by(&self, keys: &[&str]) -> usize {
        self.instances.iter().map(|instance| instance.label(keys)).collect::<BTreeSet<_>>().len()
    }
}
