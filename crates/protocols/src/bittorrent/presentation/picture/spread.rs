//! A swarm that is too large for a table: how one piece spreads, beside the count of all pieces.

use super::{
    FROM_OTHERS, FROM_SEED, GRID_MAX, Moment, all_have_file, file, held, leechers, peer_disc, ring,
    tint_from,
};
use crate::bittorrent::config::FIRST_SEED;
use crate::bittorrent::protocol_info::{INFO, note};
use crate::shared::presentation::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Chart, Figure, FigurePlace, Illustration, Noted, Phrase, Series, Tint, Trail,
};
use faultline_kernel::{NodeId, Span, Value};

/// The piece is the one that arrived first.
pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let first = moment.notes(&[note::HAS_PIECE]).first().map(|got| got.value("piece"));
    let piece = first.unwrap_or(1_u32.into());
    let has_piece =
        |peer: &NodeId| file(moment, *peer).pieces.iter().any(|it| piece == (*it).into());
    let look = |peer| match has_piece(&peer) {
        _ if peer == FIRST_SEED => None,
        true => Some(peer_disc("has-piece", FROM_OTHERS, true)),
        false => Some(peer_disc("lacks-piece", Tint::Quiet, false)),
    };
    let mut picture = ring(moment, look, ways_of(moment, piece), Figure::Chart(progress(moment)));
    let count = leechers(moment).into_iter().filter(has_piece).count() as u64;
    let words = Phrase::new("has-spread").with("piece", piece).with("count", count);
    picture.tally = Some((words.with("all", moment.config.leechers), Tint::Plain));
    picture.figure_place = FigurePlace::Right(38);
    picture
}

/// From whom each peer has got a piece.
pub(super) fn ways_of(moment: &Moment<'_>, piece: Value) -> Vec<Trail> {
    let way = |got: Noted| {
        let pieces = arrived(moment.past, &INFO, got.node, "piece");
        let from = pieces.iter().find(|arrival| arrival.time == got.time)?.from;
        let mut way = Trail::arrow(from, got.node, tint_from(from));
        way.is_weak = moment.memory(from).is_none();
        let words = Phrase::new(if way.is_weak { "before-leaving" } else { "piece" });
        let is_named = from == FIRST_SEED && moment.config.leechers < GRID_MAX;
        way.words = is_named.then(|| words.with("piece", piece));
        Some(way)
    };
    let arrivals = moment.notes(&[note::HAS_PIECE]).into_iter().rev();
    let own = arrivals.filter(|got| got.value("piece") == piece);
    own.take(moment.members.len()).filter_map(way).collect()
}

/// The pieces that all leechers have together, and those that the first seed has sent.
fn progress(moment: &Moment<'_>) -> Chart {
    let sends = moment.notes(&[note::SEED_SENDS]);
    let sent = sends.iter().filter_map(|sent| Some((sent.time, sent.number("count")?)));
    let name = |id| Some(Phrase::new(id).with("seed", FIRST_SEED));
    let series = Vec::from([
        Series::steps(name("held"), FROM_OTHERS, held(moment, &leechers(moment))),
        Series::steps(name("from-seed"), FROM_SEED, sent.collect()),
    ]);
    let title = match moment.notes(&[note::HAS_FILE]).pop().filter(|_| all_have_file(moment)) {
        Some(last) => Phrase::new("progress-done").with("time", Span(last.time.0)),
        None => Phrase::new("progress"),
    };
    let whole = u64::from(moment.config.leechers * moment.config.pieces);
    let mut chart = Chart::new(title, series);
    chart.whole = Some(whole);
    chart.levels.push((whole, Phrase::new("all-done"), Tint::Quiet));
    chart
}
