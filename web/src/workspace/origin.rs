//! Whose run a visit has.

use crate::actions::scenario_request::Source;

/// How a stored origin begins if the run is someone else's.
const RECEIVED: &str = "received";

/// Whose run it is.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) enum Origin {
    /// The reader has opened it from the library, a file or an address that this tab has written.
    #[default]
    Own,
    /// It comes from someone else's link, or from the page that embeds this one.
    Received {
        /// The events with which the reader's own actions begin, of those that it opens with.
        own_events: Vec<u32>,
    },
    /// The reader has taken it along into the playground.
    Carried {
        /// The number of the visit that it comes from.
        from: u32,
        /// The protocol that was the subject there. A tour may show a run of another one.
        subject: &'static str,
        /// The request that has opened it. The same one leads back to it.
        source: Source,
    },
}

impl Origin {
    /// The origin of a link that this tab has never shown.
    pub(super) const ELSEWHERE: Self = Self::Received { own_events: Vec::new() };

    /// The text in which the browser's history and the tab's storage keep an origin. `own_events`
    /// are those of a received run.
    pub(super) fn write(own_events: Option<Vec<u32>>) -> String {
        let Some(events) = own_events else { return String::new() };
        events.iter().fold(RECEIVED.to_owned(), |text, event| text + " " + &event.to_string())
    }

    pub(super) fn read(text: &str) -> Self {
        let Some(events) = text.strip_prefix(RECEIVED) else { return Self::Own };
        Self::Received { own_events: events.split(' ').filter_map(|it| it.parse().ok()).collect() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_origin_is_read_as_it_was_written() {
        assert_eq!(Origin::read(&Origin::write(None)), Origin::Own);
        for own_events in [vec![], vec![0], vec![17, 4_000]] {
            let text = Origin::write(Some(own_events.clone()));
            assert_eq!(Origin::read(&text), Origin::Received { own_events });
        }
    }
}
