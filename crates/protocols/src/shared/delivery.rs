//! What message queues and event buses have in common: how often a message may take effect, and
//! messages that are sent again until their receivers acknowledge them.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{Choice, NodeId, Span, Time};

/// How often a message may take effect. If no acknowledgement comes, the message was lost, or the
/// acknowledgement was, or the receiver is slow or down. The sender cannot tell which.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
#[expect(clippy::enum_variant_names, reason = "this is what the levels are called")]
pub enum DeliveryLevel {
    /// The sender sends each message once, and waits for no acknowledgement. It may be lost.
    AtMostOnce,
    /// The sender sends a message again if no acknowledgement comes. It may take effect twice.
    AtLeastOnce,
    /// The same, but receivers recognise messages that they have had before.
    EffectivelyOnce,
}

impl DeliveryLevel {
    /// Whether receivers acknowledge messages, and senders send them again if they do not.
    pub(crate) fn acknowledges(self) -> bool {
        self != Self::AtMostOnce
    }

    /// Whether receivers recognise messages that they have had before.
    pub(crate) fn recognises(self) -> bool {
        self == Self::EffectivelyOnce
    }
}

/// What a node has sent and has no acknowledgement of yet, each with the content `T` that it may
/// need to send it again.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Unacknowledged<K, T>(BTreeMap<K, Sent<T>>);

/// Something that was sent and is not acknowledged yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Sent<T> {
    /// What it is.
    pub content: T,
    /// The node to which it was sent last.
    pub to: NodeId,
    /// When it was sent last.
    pub at: Time,
    /// How often it was sent.
    pub attempts: u32,
}

impl<K, T> Default for Unacknowledged<K, T> {
    fn default() -> Self {
        Self(BTreeMap::new())
    }
}

impl<K: Copy + Ord, T> Unacknowledged<K, T> {
    /// It is sent now, for the first time or again.
    pub(crate) fn send(&mut self, key: K, content: T, to: NodeId, now: Time) {
        let attempts = self.0.get(&key).map_or(1, |sent| sent.attempts.saturating_add(1));
        self.0.insert(key, Sent { content, to, at: now, attempts });
    }

    /// It is acknowledged, or given up.
    pub(crate) fn remove(&mut self, key: K) -> Option<Sent<T>> {
        self.0.remove(&key)
    }

    pub(crate) fn get(&self, key: K) -> Option<&Sent<T>> {
        self.0.get(&key)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (K, &Sent<T>)> {
        self.0.iter().map(|(key, sent)| (*key, sent))
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    /// What has been without an acknowledgement for this long.
    pub(crate) fn overdue(&self, now: Time, timeout: Span) -> Vec<K> {
        let overdue = self.0.iter().filter(|(_, sent)| sent.is_overdue(now, timeout));
        overdue.map(|(key, _)| *key).collect()
    }

    /// Sends all of that again, each to the same node. Returns it as it was before.
    pub(crate) fn send_again(&mut self, now: Time, timeout: Span) -> Vec<Sent<T>>
    where
        T: Copy,
    {
        let overdue = self.0.values_mut().filter(|sent| sent.is_overdue(now, timeout));
        let again = |sent: &mut Sent<T>| {
            let attempts = sent.attempts.saturating_add(1);
            core::mem::replace(sent, Sent { at: now, attempts, ..*sent })
        };
        overdue.map(again).collect()
    }

    /// How long to wait until something has to be sent again. What is overdue already has to be at
    /// once.
    pub(crate) fn until_overdue(&self, now: Time, timeout: Span) -> Option<Span> {
        self.0.values().map(|sent| (sent.at + timeout).since(now).max(Span(1))).min()
    }

    /// How long it takes until something else is overdue.
    pub(crate) fn until_next_overdue(&self, now: Time, timeout: Span) -> Option<Span> {
        let waiting = self.0.values().filter(|sent| !sent.is_overdue(now, timeout));
        waiting.map(|sent| (sent.at + timeout).since(now)).min()
    }
}

impl<T> Sent<T> {
    /// Whether it has been without an acknowledgement for this long.
    pub(crate) fn is_overdue(&self, now: Time, timeout: Span) -> bool {
        now.since(self.at) >= timeout
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_not_acknowledged_becomes_overdue_and_attempts_are_counted() {
        let timeout = Span(100);
        let mut sent = Unacknowledged::default();
        sent.send('a', (), NodeId(1), Time(0));
        sent.send('b', (), NodeId(2), Time(30));
        assert_eq!(sent.until_overdue(Time(40), timeout), Some(Span(60)));
        assert_eq!(sent.overdue(Time(100), timeout), ['a']);
        assert_eq!(sent.until_overdue(Time(100), timeout), Some(Span(1)));
        assert_eq!(sent.until_next_overdue(Time(100), timeout), Some(Span(30)));
        sent.send('a', (), NodeId(3), Time(100));
        assert_eq!(sent.get('a').map(|sent| (sent.to, sent.attempts)), Some((NodeId(3), 2)));
        assert!(sent.remove('b').is_some() && sent.remove('b').is_none());
        assert_eq!((sent.overdue(Time(199), timeout), sent.len()), (Vec::new(), 1));
    }
}
