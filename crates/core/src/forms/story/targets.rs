//! Turns what an author chooses in a picture into a target with ids, and a target back into words.

use super::editor::StoryDraft;
use super::presentation::preview;
use crate::Pointer;
use crate::picture::{Picture, Point, PossibleTarget, Shape, Subject};
use crate::session::Session;
use faultline_kernel::NodeId;
use faultline_picture::internal::{Part, Place, Target, heading_above, heading_label};

/// How many ways to write the label of a text are tried.
const SPELLINGS_MAX: usize = 6;

/// What a step can point at.
pub struct Targets {
    picture: Picture,
    texts: Vec<PossibleTarget>,
    names: Vec<String>,
}

/// What a target means, as the arguments of a message.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct TargetDescription {
    /// `node`, `between`, `from`, `to`, `messages`, `client`, `clients`, `figure`, `row` or
    /// `premise`.
    pub part: &'static str,
    /// The names of the nodes or the client in it, and then empty texts.
    pub names: [String; 2],
    /// Whether it means a text within that part.
    pub is_text: bool,
    /// That text, if it is known.
    pub text: Option<String>,
}

impl Targets {
    /// The targets of the moment that is shown, on a stage of this size.
    #[must_use]
    pub fn of(session: &Session, size: Point) -> Self {
        let (picture, mut texts) = session.picture_with_targets(size);
        let names = session.node_names();
        texts.retain(|it| {
            // The name on a card means the whole node.
            let is_name = matches!(part_of(&it.target), Some(Part::Node(node))
                if names.get(node.index()) == Some(&it.text) || node.to_string() == it.text);
            let pointer = Pointer { on: vec![it.target.clone()], words: None };
            !is_name && pointer.check(names.len()).is_ok()
        });
        Self { picture, texts, names }
    }

    /// Only enough to describe the targets of another moment, without their texts.
    #[must_use]
    pub fn elsewhere(session: &Session) -> Self {
        Self { picture: Picture::default(), texts: Vec::new(), names: session.node_names() }
    }

    /// The targets that could mean a mark or one of its texts, the best first, for [`point_at`].
    /// The last one is the whole mark.
    #[must_use]
    pub fn of_mark(&self, subject: Subject, text: Option<&str>) -> Vec<String> {
        let whole = whole_part(subject);
        let is_in_figure = matches!(subject, Subject::Partition | Subject::Client(_));
        let part = if is_in_figure { Some(Part::Figure(None)) } else { whole };
        let mut alike = self.texts.iter().filter(|it| Some(it.text.as_str()) == text);
        let mut targets = Vec::new();
        if let Some((found, part)) = alike.find(|it| part_of(&it.target) == part).zip(part) {
            let spellings = found.labels.iter().map(|label| format!("{part}#{label}"));
            // Those before the listed one would also find other texts.
            targets.extend(spellings.skip_while(|it| *it != found.target).take(SPELLINGS_MAX));
        }
        targets.extend(whole.map(|part| part.to_string()));
        targets
    }

    /// Like [`Targets::of_mark`], for a shape of the picture. A cell of a table whose text is in
    /// its row several times is named by its column.
    #[must_use]
    pub fn of_shape(&self, subject: Subject, shape: &Shape) -> Vec<String> {
        let Shape::Text(rect, text, ..) = shape else { return self.of_mark(subject, None) };
        let mut targets = self.of_mark(subject, Some(text));
        let row = self.picture.marks.iter().filter(|mark| mark.subject == subject);
        let is_alike = |it: &&Shape| matches!(it, Shape::Text(_, other, ..) if other == text);
        if let Subject::InFigure(node) = subject
            && row.flat_map(|mark| &mark.shapes).filter(is_alike).count() > 1
            && let Some(heading) = heading_above(&self.picture, subject, *rect)
            && let Some(column) = self.of_mark(Subject::Figure, Some(heading)).first()
            && let Some((_, label)) = column.split_once('#')
        {
            targets.insert(0, format!("figure.{node}#column({label})"));
        }
        targets
    }

    /// All targets: each part of the picture, followed by its texts. That includes recent messages
    /// which are no longer drawn.
    #[must_use]
    pub fn all(&self) -> Vec<String> {
        let drawn = self.picture.marks.iter().filter_map(|mark| whole_part(mark.subject));
        let mut all: Vec<String> = drawn.flat_map(with_wider).map(|it| it.to_string()).collect();
        for PossibleTarget { target, .. } in &self.texts {
            if let Some(Target { part, place }) = Target::parse(target) {
                all.extend(with_wider(part).map(|part| Target { part, place }.to_string()));
            }
        }
        all.sort_by_cached_key(|target| (part_of(target).map(order), target.clone()));
        all.dedup();
        all
    }

    /// Whether the step of this moment has this target, and the picture does not show it.
    #[must_use]
    pub fn is_missing(&self, target: &str) -> bool {
        is_missing(&self.picture, target)
    }

    /// What a target means; `None` if it cannot be read.
    #[must_use]
    pub fn describe(&self, target: &str) -> Option<TargetDescription> {
        let Target { part, place } = Target::parse(target)?;
        let text = place.and_then(|place| match place {
            Place::Text(text) => Some(text.to_owned()),
            Place::Label(label) => {
                let heading = heading_label(label).map(|heading| (Part::Figure(None), heading));
                let (part, label) = heading.unwrap_or((part, label));
                let found = self.texts_in(part).find(|it| it.labels.iter().any(|it| it == label));
                found.map(|it| it.text.clone())
            }
        });
        let name = |node: NodeId| self.names.get(node.index()).cloned().unwrap_or(node.to_string());
        let client = matches!(part, Part::Client(_)).then(|| part.to_string());
        let mut names = part.nodes().map(name).chain(client);
        let names = [names.next(), names.next()].map(Option::unwrap_or_default);
        Some(TargetDescription { part: kind(part).1, names, is_text: place.is_some(), text })
    }

    fn texts_in(&self, part: Part) -> impl Iterator<Item = &PossibleTarget> {
        let is_within = move |own: Part| with_wider(own).any(|wider| wider == part);
        self.texts.iter().filter(move |it| part_of(&it.target).is_some_and(is_within))
    }
}

/// Makes the step that is shown point at the first of these targets that its picture finds, or else
/// at the first of all. Each is tried, because a picture leaves out some texts once a step points.
pub fn point_at(
    session: &mut Session,
    draft: &mut StoryDraft,
    step: usize,
    targets: &[String],
    size: Point,
) {
    let found = targets.iter().find(|target| {
        let mut tried = draft.clone();
        tried.point_at(step, target);
        preview(session, Some(&tried));
        tried.pointer(step).is_some_and(|pointer| pointer.check(session.nodes()).is_ok())
            && !is_missing(&session.picture(size), target)
    });
    if let Some(target) = found.or(targets.first()) {
        draft.point_at(step, target);
    }
    preview(session, Some(draft));
}

fn is_missing(picture: &Picture, target: &str) -> bool {
    picture.left_out.iter().any(|text| text.strip_prefix("→ ") == Some(target))
}

fn part_of(target: &str) -> Option<Part> {
    Some(Target::parse(target.split('#').next()?)?.part)
}

fn whole_part(subject: Subject) -> Option<Part> {
    Some(match subject {
        Subject::Node(node) => Part::Node(node),
        Subject::Link(from, to) => Part::Way([Some(from), Some(to)]),
        Subject::Message(name) => Part::Way([Some(name.from), Some(name.to)]),
        Subject::Client(client) => Part::Client(client),
        Subject::Figure => Part::Figure(None),
        Subject::InFigure(node) => Part::Figure(Some(node)),
        Subject::Premise => Part::Premise,
        _ => return None,
    })
}

/// A part, and the wider parts that include it.
fn with_wider(part: Part) -> impl Iterator<Item = Part> {
    let wider = match part {
        Part::Way([from, to]) => vec![Part::Way([from, None]), Part::Way([None, to])],
        Part::Client(_) => vec![Part::Clients],
        Part::Figure(Some(_)) => vec![Part::Figure(None)],
        _ => Vec::new(),
    };
    [part].into_iter().chain(wider)
}

/// Where the parts of this kind come in a list, and the name of the kind.
fn kind(part: Part) -> (u8, &'static str) {
    match part {
        Part::Node(_) => (0, "node"),
        Part::Clients => (1, "clients"),
        Part::Client(_) => (2, "client"),
        Part::Figure(None) => (3, "figure"),
        Part::Figure(Some(_)) => (4, "row"),
        Part::Premise => (5, "premise"),
        Part::Way([None, None]) => (6, "messages"),
        Part::Way([Some(_), None]) => (7, "from"),
        Part::Way([None, Some(_)]) => (8, "to"),
        Part::Way([Some(_), Some(_)]) => (9, "between"),
    }
}

fn order(part: Part) -> (u8, Vec<NodeId>) {
    (kind(part).0, part.nodes().collect())
}
