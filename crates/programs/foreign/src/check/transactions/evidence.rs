//! An anomaly as a small graph: its transactions, and a sentence for each edge.

use super::history::History;
use crate::evidence::{Call, Edge, Evidence, ITEMS_MAX};
use crate::recording::shortened;
use faultline_check::transactions::{Anomaly, Place, Reason};

/// How many bytes the sentence of an edge has at most.
const SENTENCE_BYTES_MAX: usize = 600;

/// That the first transaction comes before the second, and why.
type Link = (usize, usize, Reason);

pub(super) fn of(history: &History<'_>, anomaly: &Anomaly, culprit: usize) -> Evidence {
    let mut links = links(anomaly);
    // Of a cycle that is too long, the part from the culprit on is shown.
    if links.len() > ITEMS_MAX {
        let first = links.iter().position(|(from, ..)| *from == culprit);
        links.rotate_left(first.unwrap_or(0));
        links.truncate(ITEMS_MAX - 1);
    }
    let mut shown: Vec<usize> = Vec::new();
    let linked = links.iter().flat_map(|(from, to, _)| [*from, *to]);
    for transaction in linked.chain(anomaly.transactions()) {
        if shown.len() < ITEMS_MAX && !shown.contains(&transaction) {
            shown.push(transaction);
        }
    }
    let graph = Graph { history, shown };
    let call = |&transaction: &usize| Call {
        is_culprit: transaction == culprit,
        ..Call::of(history.operations, history.places[transaction], &history.listing(transaction))
    };
    let mut edges: Vec<Edge> = links.into_iter().filter_map(|link| graph.edge(link)).collect();
    if let (Some(edge), Some(flaw)) = (edges.first_mut(), graph.flaw(anomaly)) {
        edge.text += &flaw;
    }
    edges.iter_mut().for_each(|edge| edge.text = shortened(&edge.text, SENTENCE_BYTES_MAX));
    Evidence::Cycle { transactions: graph.shown.iter().map(call).collect(), edges }
}

fn links(anomaly: &Anomaly) -> Vec<Link> {
    let link = |from: Place, to: Place, reason| (from.transaction, to.transaction, reason);
    match *anomaly {
        Anomaly::Cycle { ref dependencies, .. } | Anomaly::CyclicVersions { ref dependencies } => {
            dependencies.iter().map(|it| (it.from, it.to, it.reason)).collect()
        }
        Anomaly::AbortedRead { read, write } | Anomaly::IntermediateRead { read, write, .. } => {
            vec![link(write, read, Reason::WriteRead { write, read })]
        }
        Anomaly::StaleRead { read, write, shown, order } => {
            let older = order.map(|[older, newer]| link(older, newer, Reason::RealTime));
            let seen = Reason::WriteRead { write, read: shown };
            let seen = (shown != write).then(|| link(write, shown, seen));
            let missed = link(read, write, Reason::ReadWrite { read, write });
            let rest = [link(shown, read, Reason::RealTime), missed];
            older.into_iter().chain(seen).chain(rest).collect()
        }
        Anomaly::DirtyUpdate { aborted: earlier, committed: later, read } => {
            vec![link(earlier, later, Reason::WriteWrite { earlier, later, read })]
        }
        Anomaly::LostUpdate { reads, writes } => [(reads[0], writes[1]), (reads[1], writes[0])]
            .map(|(read, write)| link(read, write, Reason::ReadWrite { read, write }))
            .to_vec(),
        Anomaly::FracturedRead { seen: [saw, shown], missed: [read, write] } => vec![
            link(shown, saw, Reason::WriteRead { write: shown, read: saw }),
            link(read, write, Reason::ReadWrite { read, write }),
        ],
        Anomaly::MixedRead { seen } => {
            seen.map(|[read, write]| link(write, read, Reason::WriteRead { write, read })).to_vec()
        }
        _ => Vec::new(),
    }
}

struct Graph<'a> {
    history: &'a History<'a>,
    /// The transactions that are called T1, T2 and so on.
    shown: Vec<usize>,
}

impl Graph<'_> {
    fn edge(&self, (from, to, reason): Link) -> Option<Edge> {
        let history = self.history;
        let (first, second) = (self.name(from)?, self.name(to)?);
        let (kind, text) = match reason {
            Reason::WriteWrite { earlier, later, read } => {
                ("ww", self.write_write(earlier, later, read)?)
            }
            Reason::WriteRead { write, read } => {
                let (read, write) = (history.did(read), history.write_of(write));
                ("wr", format!("{second} {read}, so it saw {first}'s {write}."))
            }
            Reason::ReadWrite { read, write } => {
                let (read, write) = (history.did(read), history.write_of(write));
                ("rw", format!("{first} {read}, which is a state from before {second}'s {write}."))
            }
            Reason::Process => {
                let client = &history.operation(from).client;
                ("process", format!("The client {client} ran {first} before {second}."))
            }
            Reason::RealTime => {
                let ended = history.time_scale.words(history.operation(from).last_us());
                let began = history.time_scale.words(history.operation(to).asked_us);
                let text = match ended == began {
                    true => format!("{first} ended at {ended}, just before {second} began."),
                    false => format!("{first} ended at {ended}, before {second} began at {began}."),
                };
                ("realtime", text)
            }
        };
        Some(Edge { from: self.number(from)?, to: self.number(to)?, kind: kind.to_owned(), text })
    }

    fn write_write(&self, earlier: Place, later: Place, read: Place) -> Option<String> {
        let history = self.history;
        let (first, second) = (self.name(earlier.transaction)?, self.name(later.transaction)?);
        let (wrote, later_value) = (history.did(earlier), history.written(later));
        if !history.has_lists() {
            return Some(format!(
                "{first} {wrote}. {second} read that value, and overwrote it with {later_value}."
            ));
        }
        let reader = self.name(read.transaction).unwrap_or_else(|| {
            let time = history.time_scale.words(history.operation(read.transaction).last_us());
            format!("at {time} a transaction at {}", history.node(read))
        });
        let list = history.values(read);
        let is_shown = history.values(later).iter().all(|value| list.contains(value));
        let lack = if is_shown { String::new() } else { format!(", still without {later_value}") };
        let list = history.state(list);
        Some(format!(
            "{first} {wrote} before {second} appended {later_value}: {reader} read {list}{lack}."
        ))
    }

    /// What makes a single edge wrong, as a further sentence.
    fn flaw(&self, anomaly: &Anomaly) -> Option<String> {
        match *anomaly {
            Anomaly::AbortedRead { .. } | Anomaly::DirtyUpdate { .. } => {
                Some(" But T1 has failed.".to_owned())
            }
            Anomaly::IntermediateRead { next_write, .. } => {
                Some(format!(" But T1 then {}.", self.history.did(next_write)))
            }
            _ => None,
        }
    }

    fn number(&self, transaction: usize) -> Option<usize> {
        self.shown.iter().position(|shown| *shown == transaction)
    }

    fn name(&self, transaction: usize) -> Option<String> {
        Some(format!("T{}", self.number(transaction)? + 1))
    }
}
