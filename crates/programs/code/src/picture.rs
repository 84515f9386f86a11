//! The picture: a card for each member, and where all servers must come to hold the same, a
//! figure that compares them.

use crate::client::Client;
use crate::disk::Disk;
use crate::server::Server;
use crate::shown::{compact, content, entries, one_line, shortened};
use crate::{Code, Config, Member, Node};
use faultline_foreign::{Service, Workload};
use faultline_kernel::illustration::{
    Bars, Card, Cell, Column, Content, Figure, FigurePlace, Graph, Grid, Illustrated, Illustration,
    Phrase, Row, Sign, Structure, Tint,
};
use faultline_kernel::{Choice, NodeId};
use serde_json::Value;

/// How many lines the box of a server has at least, and at most in the graph and among large cards.
const LINES_MIN: usize = 2;
const GRAPH_LINES_MAX: usize = 3;
const CARD_LINES_MAX: usize = 5;
/// How many characters the label of a row has, and a line of a failure.
const LABEL_CHARS_MAX: usize = 10;
const FAILURE_CHARS_MAX: usize = 15;
/// How many cells a row lists.
const CELLS_MAX: usize = 12;
/// For how many messages the grid has columns.
const COLUMNS_MAX: usize = 16;
/// More servers than these are discs in a ring, with the figure beside them.
const CARDS_MAX: u32 = 8;
/// No more of what a program shows is read for a frame.
const SHOWN_BYTES_MAX: usize = 64 << 10;

#[derive(Choice)]
pub(crate) enum View {
    /// A small box for each member.
    Graph,
    /// The same with more lines, for more of what a program shows.
    Cards,
}

/// What is known of a server.
#[derive(Default)]
struct Holding {
    entries: Vec<(String, Value)>,
    /// If the entries are those of a reply to a client: the number of its request.
    request: Option<u64>,
}

pub(crate) fn illustrate(moment: &Illustrated<'_, Code>) -> Illustration {
    let config = &moment.config.config;
    let servers = moment.nodes().take(config.nodes as usize);
    let holdings: Vec<Holding> = servers
        .map(|(_, node, _)| node.and_then(Node::server).map(holding).unwrap_or_default())
        .collect();
    let mut picture = Illustration::default();
    for (member, node, disk) in moment.nodes() {
        let mut card = match node.map(|node| &node.0) {
            Some(Member::Client(client)) => client_card(client),
            Some(Member::Service(service)) => service_card(&service.data),
            _ if member.id.0 >= config.nodes => Card::default(),
            _ => server_card(&holdings, member.id, node.is_some(), disk),
        };
        card.name = Some(Phrase::text(config.name(member.id)));
        picture.cards.push(card);
    }
    picture.figure = match config.workload() {
        Workload::Broadcast | Workload::GSet => {
            Some(Figure::Grid(messages(config, &holdings, &mut picture.cards)))
        }
        Workload::GCounter => Some(Figure::Bars(counts(&holdings))),
        _ => None,
    };
    let has_discs = config.nodes > CARDS_MAX;
    (picture.structure, picture.figure_place) = match has_discs {
        true => (Structure::Ring, FigurePlace::Right(40)),
        false => (Structure::Places(places(config)), FigurePlace::Below(34)),
    };
    let mut graph = match moment.view() {
        _ if has_discs => discs(&mut picture.cards),
        View::Graph => boxes(config, &holdings, &mut picture.cards, GRAPH_LINES_MAX),
        View::Cards => boxes(config, &holdings, &mut picture.cards, CARD_LINES_MAX),
    };
    // Clients and services reach every side of a partition, so they cannot move to one.
    graph.keeps_places = true;
    picture.graph = Some(graph);
    picture
}

/// The rows for which a box has no line are shown when its node is selected.
fn boxes(config: &Config, holdings: &[Holding], cards: &mut [Card], lines_max: usize) -> Graph {
    let entries = holdings.iter().map(|holding| holding.entries.len()).max();
    let lines = entries.unwrap_or(0).clamp(LINES_MIN, lines_max);
    for (node, card) in (0..).map(NodeId).zip(cards) {
        card.box_lines = config.is_client(node).then_some(1);
        for row in card.rows.iter_mut().skip(lines - usize::from(card.status.is_some())) {
            row.is_detail = true;
        }
    }
    Graph::of_boxes(lines as u8)
}

/// Bare discs, which leave space for the figure. Those that lack messages are filled.
fn discs(cards: &mut [Card]) -> Graph {
    let mut graph = Graph::default();
    for card in cards {
        card.rows.clear();
        card.is_filled = card.tint.is_some();
        if card.is_filled {
            graph.key = vec![Cell::new(Phrase::new("lacks-some"), Tint::Warning, true)];
        }
    }
    graph
}

fn holding(server: &Server) -> Holding {
    match (&server.shown, &server.told) {
        (Some(json), _) if json.len() > SHOWN_BYTES_MAX => {
            Holding { entries: vec![("show".to_owned(), "too large".into())], request: None }
        }
        (Some(json), _) => Holding { entries: entries(json), request: None },
        (None, Some(reply)) if reply.text.len() <= SHOWN_BYTES_MAX => {
            let body = reply.parsed().body;
            let owned = |(key, value): (&str, &Value)| (key.to_owned(), value.clone());
            let request = reply.in_reply_to.map(|id| id.saturating_sub(1));
            Holding { entries: content(&body).into_iter().map(owned).collect(), request }
        }
        _ => Holding::default(),
    }
}

fn server_card(holdings: &[Holding], node: NodeId, is_up: bool, disk: &Disk) -> Card {
    let (mut card, own) = (Card::new(Sign::SERVER, None), &holdings[node.index()]);
    let row = |(key, value): &(String, Value)| {
        let label = Phrase::text(one_line(&shortened(key, LABEL_CHARS_MAX)));
        Row::new(label, row_content(holdings, key, value))
    };
    card.rows = own.entries.iter().take(CARD_LINES_MAX).map(row).collect();
    card.status = own.request.map(|_| Phrase::new("told"));
    if let Some(failure) = disk.failure.as_ref().filter(|_| !is_up) {
        let place = Phrase::new("failed").with("line", failure.line);
        let reason = one_line(&shortened(&failure.text, FAILURE_CHARS_MAX));
        let warning = |words| Row::new(Phrase::default(), Content::Words(words, Tint::Warning));
        card.rows = [place, Phrase::text(reason)].map(|words| warning(words).on_disk()).into();
    }
    card
}

/// A list is cells. Any other value has a colour of its own if the servers differ in it.
fn row_content(holdings: &[Holding], key: &str, value: &Value) -> Content {
    if let Some(items) = value.as_array() {
        let before = items.len().saturating_sub(CELLS_MAX);
        let cell = |item| Cell::new(Phrase::text(compact(item)), Tint::Plain, true);
        return Content::Log(items[before..].iter().map(cell).collect(), before as u64);
    }
    let mut values: Vec<&Value> = Vec::new();
    for (_, other) in holdings.iter().flat_map(|it| &it.entries).filter(|entry| entry.0 == key) {
        values.extend((!values.contains(&other)).then_some(other));
    }
    let place = values.iter().position(|other| *other == value).filter(|_| values.len() > 1);
    let tint = place.map_or(Tint::Plain, |place| Tint::Hue(place as u64));
    Content::Words(Phrase::text(compact(value)), tint)
}

fn client_card(client: &Client) -> Card {
    let mut card = Card::new(Sign::new("User"), None);
    card.status = client.open.first().map(|asked| Phrase::new("asks").with("node", asked.node));
    card
}

fn service_card(service: &Service) -> Card {
    let mut card = Card::new(Sign::new("Database"), None);
    let short = |json: &str| one_line(&shortened(json.trim_matches('"'), LABEL_CHARS_MAX));
    let row = |(key, value)| {
        Row::new(Phrase::text(short(key)), Content::plain(Phrase::text(short(value))))
    };
    card.rows = service.entries().take(LINES_MIN).map(row).collect();
    card
}

/// Clients at the left, services at the right, and the servers in two rows between them: there a
/// message seldom passes a third node.
fn places(config: &Config) -> Vec<[u8; 2]> {
    const STEP: u32 = 4;
    const HEIGHT: u32 = 24;
    let upper = config.nodes.div_ceil(2);
    let server = |node: u32| match node.checked_sub(upper) {
        None => [STEP * (node + 1), if config.nodes == 1 { HEIGHT / 2 } else { 0 }],
        Some(lower) => [STEP * (lower + 1) + STEP / 2 * (config.nodes % 2), HEIGHT],
    };
    let column = |x: u32, count: u32| {
        let y = move |place| if count == 1 { HEIGHT / 2 } else { HEIGHT * place / (count - 1) };
        (0..count).map(move |place| [x, y(place)])
    };
    let services = column(STEP * (upper + 1), config.services.len() as u32);
    let all = (0..config.nodes).map(server).chain(column(0, config.clients)).chain(services);
    all.map(|place| place.map(|it| it as u8)).collect()
}

/// Who has which message, by the first list of each server. Cards say what they lack.
fn messages(config: &Config, holdings: &[Holding], cards: &mut [Card]) -> Grid {
    // A message is the number of its request.
    let count = config.request_count() as usize;
    let set = |holding: &Holding| {
        let mut has = vec![false; count];
        let list = holding.entries.iter().find_map(|(_, value)| value.as_array())?;
        let numbers = list.iter().filter_map(Value::as_u64).filter(|it| *it < count as u64);
        numbers.for_each(|number| has[number as usize] = true);
        Some(has)
    };
    let sets: Vec<Option<Vec<bool>>> = holdings.iter().map(set).collect();
    let has = |node: usize, message: usize| sets[node].as_ref().map(|set| set[message]);
    // A reply says nothing about a message that came after its request.
    let lacks = |node: usize, message: usize| {
        has(node, message) == Some(false)
            && holdings[node].request.is_none_or(|request| (message as u64) < request)
    };
    let nodes = || 0..holdings.len();
    let mut known: Vec<usize> =
        (0..count).filter(|it| nodes().any(|node| has(node, *it) == Some(true))).collect();
    for (node, card) in nodes().zip(cards) {
        let mut lacked = known.iter().filter(|message| lacks(node, **message));
        if let Some(first) = lacked.next() {
            let id = if holdings[node].request.is_some() { "lacked" } else { "lacks" };
            let words = Phrase::new(id).with("message", *first as u64);
            // The status of a disc is its word in the legend.
            card.status = Some(match config.nodes > CARDS_MAX {
                true => Phrase::new("lacks-some"),
                false => words.with("more", lacked.count() as u64),
            });
            card.tint = Some(Tint::Warning);
        }
    }
    // The oldest of those that nobody lacks make way first.
    let mut excess = known.len().saturating_sub(COLUMNS_MAX);
    known.retain(|message| {
        let is_dropped = excess > 0 && !nodes().any(|node| lacks(node, *message));
        excess -= usize::from(is_dropped);
        !is_dropped
    });
    known.truncate(COLUMNS_MAX);
    let look = |text, has: bool| Cell::new(text, if has { Tint::Good } else { Tint::Warning }, has);
    let column = |message: &usize| {
        let cell = |node| match has(node, *message) {
            Some(true) => Some(look(Phrase::of(*message as u64), true)),
            _ => lacks(node, *message).then(|| look(Phrase::text("–".to_owned()), false)),
        };
        Column::new(Phrase::of(*message as u64), nodes().map(cell).collect())
    };
    let ids: Vec<NodeId> = (0..config.nodes).map(NodeId).collect();
    let items = if config.workload() == Workload::GSet { "elements" } else { "messages" };
    let mut grid = Grid::new(title(items, holdings), &ids);
    (grid.columns, grid.slots) = (known.iter().map(column).collect(), COLUMNS_MAX);
    grid.key = vec![look(Phrase::new("has"), true), look(Phrase::new("has-not"), false)];
    grid
}

/// The first number of each server. One that is behind another has the colour of a warning.
fn counts(holdings: &[Holding]) -> Bars {
    let count = |it: &Holding| it.entries.iter().find_map(|(_, value)| value.as_u64());
    let most = holdings.iter().filter_map(count).max();
    let bar = |(node, holding): (u32, &Holding)| {
        let tint = if count(holding) == most { Tint::Good } else { Tint::Warning };
        (Phrase::of(NodeId(node)), count(holding).unwrap_or(0).min(u32::MAX.into()), tint)
    };
    Bars::new(title("counts", holdings), (0..).zip(holdings).map(bar).collect())
}

fn title(id: &'static str, holdings: &[Holding]) -> Phrase {
    let is_shown = holdings.iter().any(|it| it.request.is_none() && !it.entries.is_empty());
    Phrase::new(id).with("shown", u32::from(is_shown))
}
