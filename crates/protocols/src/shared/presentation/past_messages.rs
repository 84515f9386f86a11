//! What a picture reads of the messages that have arrived at a node.

use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Past};
use faultline_kernel::{NodeId, ProtocolInfo, Value};

/// The messages of this kind that a node has handled, the earliest first.
pub(crate) fn arrived(
    past: &dyn Past,
    info: &ProtocolInfo,
    node: NodeId,
    id: &str,
) -> Vec<Arrival> {
    let mut all = past.arrivals(node);
    all.retain(|it| info.messages.get(usize::from(it.kind)).is_some_and(|kind| kind.id == id));
    all
}

/// The number in a field of a message.
pub(crate) fn number(fields: &[(&str, Value)], id: &str) -> Option<u64> {
    let field = fields.iter().find(|field| field.0 == id)?;
    if let Value::Number(number) = field.1 { Some(number) } else { None }
}
