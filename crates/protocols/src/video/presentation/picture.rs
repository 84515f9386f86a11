//! The graph: the server and the player, above a chart of the buffer.

use crate::shared::presentation::service_cards::dots;
use crate::shared::presentation::travel::{ball, travelling};
use crate::video::config::{PLAYER, SERVER};
use crate::video::protocol_info::note;
use crate::video::{Node, Video};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Chart, Content, Figure, FigurePlace, Graph, Illustrated, Illustration, Noted, Phrase,
    Row, Series, Sign, Structure, Tint, Token,
};
use faultline_kernel::{Choice, MessageView, Span, Time};

type Moment<'a> = Illustrated<'a, Video>;

/// The share of the chart below the nodes, in percent.
const CHART_SHARE: u8 = 45;
const CHART_WINDOW: Span = Span::seconds(15);

#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// The two nodes and their link.
    Graph,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut server = Card::new(Sign::SERVER, Some(Phrase::new("server")));
    server.box_lines = Some(0);
    let mut graph = Graph::of_boxes(3).needing(1, vec![SERVER]);
    graph.routine = Some(Phrase::new("requests"));
    let picture = Illustration {
        cards: vec![server, player_card(moment)],
        graph: Some(graph),
        structure: Structure::Tiers(vec![vec![SERVER], vec![PLAYER]]),
        figure: Some(Figure::Chart(buffer_chart(moment))),
        figure_place: FigurePlace::Below(CHART_SHARE),
        ..Illustration::default()
    };
    with_traffic(picture)
}

fn player_card(moment: &Moment<'_>) -> Card {
    let mut card = Card::new(Sign::new("Laptop"), Some(Phrase::new("player")));
    let Some(player) = moment.memory(PLAYER).and_then(Node::player) else { return card };
    let (status, tint) = match player.playing {
        Some(chunk) => (Phrase::new("plays").with("rate", chunk.rate), Tint::Good),
        None if player.is_stalled() => (Phrase::new("stalled"), Tint::Warning),
        None => (Phrase::new("loading"), Tint::Quiet),
    };
    (card.status, card.tint, card.is_filled) = (Some(status), Some(tint), player.is_stalled());
    let seconds = Content::plain(Phrase::new("seconds").with("count", player.buffered()));
    let rate = Content::plain(Phrase::new("rate").with("rate", player.requested.rate));
    let chunks = dots(core::iter::repeat(Tint::Good), player.buffer.len());
    let played = player.buffer.front().map_or(0, |chunk| chunk.number);
    card.rows = vec![
        Row::memory("buffer", chunks).in_round(played.into()).showing(&["buffer"]),
        Row::memory("wants", rate).showing(&["rate"]),
        // Released stories point at this row.
        Row::memory("buffer", seconds).detail(),
    ];
    card
}

fn buffer_chart(moment: &Moment<'_>) -> Chart {
    let notes = moment.notes(&[note::BUFFERS, note::PLAYS]);
    let levels = notes.iter().filter_map(|noted| Some((noted.time, noted.number("buffer")?)));
    let crashes = moment.past.crashes().into_iter().filter(|(_, node)| *node == PLAYER);
    let mut points: Vec<(Time, u64)> = vec![(Time::ZERO, 0)];
    points.extend(levels.chain(crashes.map(|(time, _)| (time, 0))));
    points.sort_by_key(|(time, _)| *time);
    let mark = |noted: Noted| match noted.number("rate") {
        Some(rate) => (noted.time, Phrase::new("lowered").with("rate", rate), Tint::Quiet),
        None => (noted.time, Phrase::new("stall"), Tint::Warning),
    };
    let mut chart = Chart::new(Phrase::new("chart"), vec![Series::steps(None, Tint::Good, points)]);
    chart.whole = Some(moment.config.buffer_max().into());
    chart.levels = vec![(moment.config.reservoir.into(), Phrase::new("reservoir"), Tint::Quiet)];
    let changes = moment.notes(&[note::LOWERS, note::STALLS]);
    chart.marks = changes.into_iter().map(mark).collect();
    chart.window = Some(CHART_WINDOW);
    chart
}

/// A chunk is a ball, which waits in the buffer until it is played.
fn with_traffic(picture: Illustration) -> Illustration {
    travelling(picture, token, &[])
}

fn token(kind: &str, _: &MessageView, _: &Card) -> Option<Token> {
    (kind == "chunk").then(|| ball(Tint::Good))
}
