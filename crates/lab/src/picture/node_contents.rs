//! What the card of a node says: the protocol's own card, or one that is made of its scene.

use super::shapes::Colour;
use super::view_of_run::{ViewOfRun, colour_of};
use crate::base::scene::{Condition, SceneNode};
use crate::catalogue::words::{self, plain, say};
use faultline_kernel::illustration::{Card, Content, Row, Sign, Tint};
use faultline_kernel::{RoleShape, StoredIn, Value, VoteCount};

/// A card in words and colours.
pub(super) struct NodeContents {
    pub(super) sign: Option<&'static str>,
    pub(super) name: String,
    /// Its id, if it has another name.
    pub(super) tag: Option<String>,
    pub(super) chip: Option<(String, Colour)>,
    /// What it is doing: the first of these that has space is shown.
    pub(super) status: Vec<String>,
    pub(super) colour: Colour,
    pub(super) lines: Vec<Line>,
}

/// A row in words and colours.
pub(super) struct Line {
    pub(super) label: String,
    pub(super) is_on_disk: bool,
    pub(super) holding: Holding,
}

/// What a line shows beside its label.
pub(super) enum Holding {
    Blank,
    /// Words that say that there is nothing.
    Absent(String),
    Words(String, Option<Colour>),
    Votes(VoteCount),
    /// A bar that is filled to this share.
    Meter(f32),
    /// The node's strip.
    Cells,
}

impl NodeContents {
    pub(super) fn of(run: &ViewOfRun<'_>, node: &SceneNode) -> Self {
        let mut contents = Self {
            sign: (node.role.shape == RoleShape::Crowned).then_some(icondata_lu::LuCrown.data),
            name: run.name(node.id),
            tag: None,
            chip: None,
            status: vec![plain(node.role_word)],
            colour: role_colour(node.role.shape),
            lines: Vec::new(),
        };
        match run.illustration.cards.get(node.id.index()) {
            Some(card) => contents.take_card(run, node, card),
            None => contents.take_scene(run, node),
        }
        if node.clock_ppm != 1_000_000 {
            let rate = words::decimal(node.clock_ppm.into(), 1_000_000);
            let clock = say("picture-clock", &[("rate", rate.into())]);
            contents.status = vec![[&contents.status[0], ", ", &clock].concat(), clock];
        }
        match node.condition {
            Condition::Up => {}
            Condition::Down => {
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

    fn take_card(&mut self, run: &ViewOfRun<'_>, node: &SceneNode, card: &Card) {
        self.sign = card.sign.map(sign);
        self.tag = card.name.as_ref().map(|_| node.id.to_string());
        let chip =
            |(text, tint): &(_, Tint)| (run.say(text), colour_of(*tint).unwrap_or(Colour::Soft));
        self.chip = card.chip.as_ref().map(chip);
        self.status.splice(0..0, card.status.iter().map(|status| run.say(status)));
        if let Some(tint) = card.tint {
            self.colour = colour_of(tint).unwrap_or(Colour::Soft);
        }
        self.lines = card.rows.iter().map(|row| line(run, node, row)).collect();
    }

    /// The badge, the strip if the protocol has one, and two lines for votes and marks.
    fn take_scene(&mut self, run: &ViewOfRun<'_>, node: &SceneNode) {
        let unlabelled = |holding| Line { label: String::new(), is_on_disk: false, holding };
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
        self.lines.extend(words::id(&[run.about.id, "strip"]).map(|_| unlabelled(Holding::Cells)));
        self.lines.extend(remarks);
    }
}

/// A longer badge has no space beside the name.
const CHIP_BYTES_MAX: usize = 10;

fn line(run: &ViewOfRun<'_>, node: &SceneNode, row: &Row) -> Line {
    let is_on_disk = row.stored_in == StoredIn::Disk;
    let holding = match (&row.content, node.countdowns.first()) {
        (Content::Timer, Some(timer)) => Holding::Meter(timer.left),
        (Content::Timer, None) => Holding::Absent("–".into()),
        _ if node.condition == Condition::Down && !is_on_disk => {
            Holding::Absent(plain("picture-lost"))
        }
        (Content::Words(words, tint), _) => Holding::Words(run.say(words), colour_of(*tint)),
        (Content::Votes(votes), _) => Holding::Votes(votes.clone()),
        _ => Holding::Absent("–".into()),
    };
    Line { label: run.say(&row.label), is_on_disk, holding }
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

/// The signs are from Lucide.
fn sign(sign: Sign) -> &'static str {
    match sign {
        Sign::Crown => icondata_lu::LuCrown.data,
        Sign::Megaphone => icondata_lu::LuMegaphone.data,
        Sign::Stamp => icondata_lu::LuStamp.data,
        Sign::Book => icondata_lu::LuBookOpen.data,
        _ => icondata_lu::LuServer.data,
    }
}
