//! The recent trades of one leecher beside those of a free rider, and who is ahead.

use super::{FROM_OTHERS, Moment, has_file, held, leechers, peer_disc, ring};
use crate::bittorrent::protocol_info::{INFO, note};
use crate::shared::presentation::past_messages::arrived;
use crate::shared::presentation::sentences::those;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Chart, Figure, Illustration, Phrase, Series, Tint, Trail};

/// A trade is recent for the time that so many pieces take.
const RECENT_PIECES: u64 = 8;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let rider = moment.config.free_rider;
    let givers = those(&leechers(moment), &|peer| Some(peer) != rider);
    let required = moment.subject.required.iter().find(|peer| givers.contains(peer));
    let example = required.or(givers.first()).copied();
    let trader = example.filter(|peer| !has_file(moment, *peer));

    let (recently, mut ways) = (RECENT_PIECES * moment.config.piece_time.0, Vec::new());
    for to in moment.node_ids() {
        let pieces = arrived(moment.past, &INFO, to, "piece").into_iter();
        let recent = pieces.filter(|piece| moment.now.since(piece.time).0 <= recently);
        for from in recent.map(|piece| piece.from).collect::<BTreeSet<_>>() {
            if Some(to) == rider {
                ways.push(Trail::arrow(from, to, Tint::Warning));
            } else if trader == Some(from) || trader == Some(to) {
                ways.push(Trail::arrow(from, to, FROM_OTHERS));
            }
        }
    }
    let look = |peer| match Some(peer) {
        it if it == rider => Some(peer_disc("free-rider", Tint::Warning, true)),
        it if it == trader => Some(peer_disc("trader", Tint::Hue(1), true)),
        _ => None,
    };
    ring(moment, look, ways, Figure::Chart(race(moment, rider.or(example))))
}

/// The pieces of one leecher, and those of the others on average.
fn race(moment: &Moment<'_>, leecher: Option<NodeId>) -> Chart {
    let others = those(&leechers(moment), &|peer| Some(peer) != leecher);
    let mut average = held(moment, &others);
    average.iter_mut().for_each(|(_, count)| *count /= others.len().max(1) as u64);
    average.dedup_by_key(|(_, count)| *count);
    let name = moment.config.free_rider.map_or(Phrase::of(leecher), |_| Phrase::new("free-rider"));
    let series = Vec::from([
        Series::steps(Some(Phrase::new("average")), FROM_OTHERS, average),
        Series::steps(Some(name), Tint::Warning, held(moment, leecher.as_slice())),
    ]);
    let mut chart = Chart::new(Phrase::new("counts").with("pieces", moment.config.pieces), series);
    chart.whole = Some(moment.config.pieces.into());
    let first = moment.notes(&[note::HAS_FILE]).into_iter().find(|it| others.contains(&it.node));
    chart.marks.extend(first.map(|done| (done.time, Phrase::new("first-done"), FROM_OTHERS)));
    chart
}
