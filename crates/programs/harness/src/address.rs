//! Who can be sent a message.

use faultline_foreign::ServiceKind;
use std::collections::BTreeMap;

/// A node, a service or a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Address {
    Node(usize),
    /// By its place in [`ServiceKind::ALL`].
    Service(usize),
    Client(usize),
}

impl Address {
    /// The client that sends `init` and `topology`; the others count from 1.
    pub(crate) const SETUP: Self = Self::Client(0);

    pub(crate) fn name(self, node_names: &[String]) -> String {
        match self {
            Self::Node(node) => node_names[node].clone(),
            Self::Service(service) => ServiceKind::ALL[service].name().to_owned(),
            Self::Client(client) => format!("c{client}"),
        }
    }

    pub(crate) fn is_client(self) -> bool {
        matches!(self, Self::Client(_))
    }

    /// All of a test, by their names.
    pub(crate) fn directory(node_names: &[String], client_count: usize) -> BTreeMap<String, Self> {
        let services = (0..ServiceKind::ALL.len()).map(Self::Service);
        let all = (0..node_names.len()).map(Self::Node).chain(services);
        all.chain((0..=client_count).map(Self::Client))
            .map(|it| (it.name(node_names), it))
            .collect()
    }
}
