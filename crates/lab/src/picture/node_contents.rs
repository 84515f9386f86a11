//! What the card of a node says: the protocol's own card, or one that is made of its scene.

use super::cells::SmallBox;
use super::direction::Direction;
use super::geometry::float;
use super::shapes::Colour;
use super::view_of_run::{ViewOfRun, colour_of};
use crate::base::scene::{Condition, SceneNode};
use crate::catalogue::words::{self, plain, say};
use faultline_kernel::illustration::{Card, Cell, Content, Row, Tint};
use faultline_kernel::{CellState, RoleShape, StoredIn, StripCell, Value, VoteCount};

/// A card in words and colours.
pub(super) struct NodeContents {
    pub(super) sign: Option<&'static str>,
    pub(super) name: String,
    /// Its id, if it has another name.
    pub(super) tag: Option<String>,
    /// Whether a story is told, in which that id is not shown.
    pub(super) is_in_story: bool,
    pub(super) chip: Option<(String, Colour)>,
    /// What it is doing: the first of these that has space is shown.
    pub(super) status: Vec<String>,
    pub(super) colour: Colour,
    /// Whether its heading is filled with that colour.
    pub(super) is_filled: bool,
    /// Whether it is only its name.
    pub(super) is_idle: bool,
    /// Whether a violation shows at it.
    pub(super) is_witness: bool,
    pub(super) lines: Vec<Line>,
}

/// A row in words and colours.
pub(super) struct Line {
    pub(super) label: String,
    pub(super) is_on_disk: bool,
    pub(super) holding: Holding,
    /// The share to which a bar below it is filled.
    pub(super) bar: Option<f32>,
}

/// What a line shows beside its label.
pub(super) enum Holding {
    Blank,
    /// Words that say that there is nothing.
    Absent(String),
    Words(String, Option<Colour>),
    Votes(VoteCount),
    /// A bar that is filled to this share.
    Meter(f32, Option<Colour>),
    /// Cells, and how many more there are: before those of a log, and behind any others.
    Cells {
        cells: Vec<SmallBox>,
        more: u64,
        is_log: bool,
    },
    Dots(Vec<Colour>, u64),
}

impl NodeContents {
    pub(super) fn of(run: &ViewOfRun<'_>, node: &SceneNode) -> Self {
        let mut contents = Self {
            sign: (node.role.shape == RoleShape::Crowned).then_some(icondata_lu::LuCrown.data),
            name: run.name(node.id),
            tag: None,
            is_in_story: run.direction.is_some_and(Direction::has_story),
            chip: None,
            status: vec![plain(node.role_word)],
            colour: role_colour(node.role.shape),
            is_filled: false,
            is_witness: node.witness && run.violation.is_some() && !run.has_banner(),
            is_idle: false,
            lines: Vec::new(),
        };
        match run.illustration.cards.get(node.id.index()) {
            Some(card) => contents.take_card(run, node, card),
            None => contents.take_scene(run, node),
        }
        contents.is_filled |= contents.colour == Colour::Leader;
        contents.is_filled &= node.condition == Condition::Up && contents.colour != Colour::Quiet;
        if node.clock_ppm != 1_000_000 {
            let hundredths = (u64::from(node.clock_ppm) + 5_000) / 10_000;
            let rate = match hundredths % 10 {
                0 => words::decimal(hundredths, 100),
                last => format!("{}.{}{last}", hundredths / 100, hundredths / 10 % 10),
            };
            let clock = say("picture-clock", &[("rate", rate.into())]);
            contents.status = vec![[&contents.status[0], ", ", &clock].concat(), clock];
        }
        match node.condition {
            Condition::Up => {}
            Condition::Down => {
                contents.sign = Some(icondata_lu::LuX.data);
                (contents.status, contents.colour) =
                    (vec![plain("picture-crashed")], Colour::Quiet);
            }
            Condition::Paused => {
                contents.sign = Some(icondata_lu::LuPause.data);
                contents.status = vec![plain("picture-paused")];
            }
        }
        contents
    }

    /// The colour in which something of this colour stands in the heading.
    pub(super) fn on_heading(&self, colour: Colour) -> Colour {
        if self.is_filled { Colour::Paper } else { colour }
    }

    fn take_card(&mut self, run: &ViewOfRun<'_>, node: &SceneNode, card: &Card) {
        self.is_filled = card.is_filled;
        self.sign = card.sign.map(|sign| run.sign(sign));
        self.tag = Some(run.play.short_name(node.id)).filter(|id| *id != self.name);
        let chip =
            |(text, tint): &(_, Tint)| (run.say(text), colour_of(*tint).unwrap_or(Colour::Soft));
        self.chip = card.chip.as_ref().map(chip);
        self.status.splice(0..0, card.status.iter().map(|status| run.say(status)));
        if let Some(tint) = card.tint {
            self.colour = colour_of(tint).unwrap_or(Colour::Soft);
        }
        self.lines = card.rows.iter().map(|row| line(run, node, row)).collect();
        if card.is_idle {
            (self.is_idle, self.colour, self.chip) = (true, Colour::Quiet, None);
        }
    }

    /// The badge, the strip if the protocol has one, and two lines for votes and marks.
    fn take_scene(&mut self, run: &ViewOfRun<'_>, node: &SceneNode) {
        let unlabelled =
            |holding| Line { label: String::new(), is_on_disk: false, holding, bar: None };
        let remark = |label| Line { label, ..unlabelled(Holding::Blank) };
        let mut remarks = Vec::new();
        if let Some(number) = node.badge {
            let badge = run.say_if_known(&[run.about.id, "badge"], &[("number", number.into())]);
            let colour = colour_of(Tint::Hue(number)).unwrap_or(Colour::Soft);
            match badge.unwrap_or_else(|| number.to_string()) {
                short if short.len() <= CHIP_BYTES_MAX => self.chip = Some((short, colour)),
                long => remarks.push(remark(long)),
            }
        }
        if let Some(votes) = node.vote_count.clone() {
            remarks
                .push(Line { label: plain("picture-votes"), ..unlabelled(Holding::Votes(votes)) });
        }
        for (word, about) in &node.marks {
            remarks
                .extend(run.say_if_known(&[word], &[("about", Value::from(*about))]).map(remark));
        }
        remarks.resize_with(2, || remark(String::new()));
        let cell = |cell: &StripCell| SmallBox {
            text: cell.text.as_str().to_owned(),
            colour: colour_of(Tint::Hue(cell.hue)).unwrap_or(Colour::Soft),
            is_filled: cell.state == CellState::Settled,
        };
        let cells = node.strip.iter().map(cell).collect();
        let strip = Holding::Cells { cells, more: node.strip_before, is_log: !node.strip_is_queue };
        self.lines.extend(words::id(&[run.about.id, "strip"]).map(|_| unlabelled(strip)));
        self.lines.extend(remarks);
    }
}

/// A longer badge has no space beside the name.
const CHIP_BYTES_MAX: usize = 10;

fn line(run: &ViewOfRun<'_>, node: &SceneNode, row: &Row) -> Line {
    let is_on_disk = row.stored_in == StoredIn::Disk;
    let share = |part: u64, whole: u64| float(part) / float(whole.max(1));
    let boxes = |cells: &[Cell], more: u64, is_log| match (cells, more) {
        ([], 0) => Holding::Absent("–".into()),
        _ => {
            let cells = cells.iter().map(|cell| SmallBox::of(run, cell)).collect();
            Holding::Cells { cells, more, is_log }
        }
    };
    let holding = match (&row.content, node.countdowns.first()) {
        (Content::Blank, _) => Holding::Blank,
        (Content::Timer, Some(timer)) => Holding::Meter(timer.left, None),
        (Content::Timer, None) => Holding::Absent("–".into()),
        _ if node.condition == Condition::Down && !is_on_disk => {
            Holding::Absent(plain("picture-lost"))
        }
        (Content::Words(words, tint), _) => Holding::Words(run.say(words), colour_of(*tint)),
        (Content::Votes(votes), _) => Holding::Votes(votes.clone()),
        (Content::Meter(part, whole, tint), _) => {
            Holding::Meter(share(*part, *whole), colour_of(*tint))
        }
        (Content::Cells(cells, more), _) => boxes(cells, *more, false),
        (Content::Log(cells, before), _) => boxes(cells, *before, true),
        (Content::Dots(tints, more), _) => {
            let colour = |tint: &Tint| colour_of(*tint).unwrap_or(Colour::Hue(1));
            Holding::Dots(tints.iter().map(colour).collect(), *more)
        }
        _ => Holding::Absent("–".into()),
    };
    let bar = row.bar.map(|[part, whole]| share(part, whole));
    Line { label: run.say(&row.label), is_on_disk, holding, bar }
}

pub(super) fn role_colour(shape: RoleShape) -> Colour {
    match shape {
        RoleShape::Crowned => Colour::Leader,
        RoleShape::Dashed => Colour::Warning,
        RoleShape::Filled => Colour::Good,
        RoleShape::Square => Colour::Soft,
        RoleShape::Hexagon => Colour::Hue(1),
        RoleShape::Diamond => Colour::Hue(2),
        RoleShape::Plain => Colour::Node,
    }
}
