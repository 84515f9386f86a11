//! The line at the top of a picture that states the premise of its run: the rules that are broken
//! on purpose, the settings that the scenario names, and what the network loses or duplicates.
//!
//! The line keeps its height for the whole run. If a reader causes loss in a run without this line,
//! that is stated where it covers nothing, in fewer words if necessary.

use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Shape, Subject};
use crate::input::shown_run::ShownRun;
use crate::input::source::{Statement, StatementKind};
use crate::input::target::Part;

/// The height that a premise of one line takes from the stage.
pub(crate) const HEIGHT: f32 = 24.0;
const PADDING: Point = Point::new(7.0, 3.0);
const GAP: f32 = 4.0;
const GAP_BELOW: f32 = 2.5;
const SIGN_WIDTH: f32 = 19.0;
/// The share of the stage's height that it takes at most.
const SHARE_MAX: f32 = 0.25;
/// A narrower stage has smaller letters in lower plates, which reach so far into its margin.
const NARROW: f32 = 700.0;
const INTO_MARGIN: f32 = 4.5;
/// In how many steps the search for a free place crosses the stage.
const STEPS: u8 = 16;

/// A statement in its place.
struct Plate {
    kind: StatementKind,
    rect: Rect,
    /// The bold beginning of its first line.
    heading: String,
    lines: Vec<String>,
}

/// The height that it keeps at the top of a stage, for all that the scenario will state.
pub(crate) fn planned_height(run: &ShownRun<'_>, stage: Rect) -> f32 {
    if !run.direction.has_premise {
        return 0.0;
    }
    let (top, font, stage) = (stage.top, font_for(stage), into_margin(stage));
    let limit = stage.top + stage.size().y * SHARE_MAX;
    let bottom_of = |statements: &Vec<Statement>| {
        let bottoms = plates(statements, font, stage).into_iter().map(|it| it.rect.bottom);
        bottoms.filter(|bottom| *bottom <= limit).fold(stage.top, f32::max)
    };
    let bottom = run.source.planned_premises().iter().map(bottom_of).fold(stage.top, f32::max);
    (bottom - top + GAP_BELOW).max(0.0)
}

fn into_margin(stage: Rect) -> Rect {
    Rect {
        top: stage.top - if font_for(stage) == Font::SMALL { INTO_MARGIN } else { 0.0 },
        ..stage
    }
}

/// Draws the premise in its `line`, unless something else has that and leaves too little of it.
/// That is `shared` pixels wide. Returns where the rest of the line begins, if there is any.
pub(crate) fn draw(
    canvas: &mut Canvas,
    run: &ShownRun<'_>,
    line: Rect,
    shared: f32,
) -> Option<f32> {
    let (font, stage, bottom) = (font_for(line), into_margin(line), line.bottom - GAP_BELOW + 0.1);
    let statements = statements(run);
    let is_news = is_news(run, &statements);
    let plates = plates(&statements, font, stage);
    let mut free_from = Some(stage.left);
    if stands_alone(run) || has_line(run, is_news) {
        let (fitting, others): (Vec<_>, Vec<_>) = plates
            .into_iter()
            .partition(|it| it.rect.bottom <= bottom && it.rect.right <= stage.right);
        others.iter().for_each(|plate| plate.leave_out(canvas));
        // What the reader knows, or sees at the controls, is a quiet line of text. So is the cause
        // of a violation, beside the banner of that.
        let is_known = is_at_controls(run) || (run.direction.position.is_some() && !is_news);
        let is_quiet = is_known || run.has_banner();
        draw_banner(canvas, &fitting, font, is_quiet && !run.points_at(Part::Premise));
        free_from = free_from.filter(|_| fitting.is_empty());
    } else if let Some(whole) = plates.iter().map(|it| it.rect).reduce(Rect::joined)
        && run.direction.position.is_some()
        && whole.bottom <= bottom.min(stage.top + HEIGHT)
        && whole.right + 2.0 * GAP + shared <= stage.right
    {
        // The cause stays beside its result, as a quiet line of text.
        draw_banner(canvas, &plates, font, true);
        free_from = Some(whole.right + 2.0 * GAP);
    }
    free_from
}

/// When all else is there, draws a premise that is not in the top line where it covers nothing. A
/// story may have told it already, and a playground has the settings beside the picture.
pub(crate) fn draw_late(canvas: &mut Canvas, run: &ShownRun<'_>, stage: Rect) {
    if canvas.has_mark(Subject::Premise) || run.direction.hidden.has("rules") {
        return;
    }
    let (font, mut statements) = (font_for(stage), statements(run));
    let is_told = run.direction.position.is_some()
        && run.direction.has_premise
        && !run.points_at(Part::Premise)
        && !is_news(run, &statements);
    if is_told {
        return;
    }
    if is_at_controls(run) {
        statements.retain(|it| matches!(it.kind, StatementKind::Fault));
    }
    let is_top_taken = run.illustration.tally.is_some() || run.has_banner();
    let edges = &[0, STEPS][usize::from(is_top_taken)..];
    for statement in statements {
        let mut plate = placed(canvas, &statement, stage, edges);
        // Outside a story nothing else says that a fault lasts, so it takes any place that is left.
        if plate.is_none() && run.direction.position.is_none() && !statement.short.is_empty() {
            let short = Statement { text: statement.short.clone(), ..statement.clone() };
            plate = placed(canvas, &short, stage, &Vec::from_iter(0..=STEPS));
        }
        match plate {
            Some(plate) => draw_banner(canvas, &[plate], font, is_top_taken),
            None => plates(&[statement], font, stage).iter().for_each(|it| it.leave_out(canvas)),
        }
    }
}

/// Whether no story and no sentence can tell what the picture leaves out.
pub(crate) fn stands_alone(run: &ShownRun<'_>) -> bool {
    run.direction.steps.is_empty() && run.direction.remark.is_none()
}

/// Whether the reader sees the settings at the controls of a playground.
pub(crate) fn is_at_controls(run: &ShownRun<'_>) -> bool {
    run.direction.remark.is_some() && run.direction.steps.is_empty()
}

fn font_for(stage: Rect) -> Font {
    Font { size: if stage.size().x < NARROW { 12.0 } else { 13.0 }, is_bold: false }
}

fn statements(run: &ShownRun<'_>) -> Vec<Statement> {
    let statements = run.source.premise();
    statements.iter().for_each(|it| run.note(it.id, &[], &it.text));
    statements
}

/// Whether one of the statements has not been in the picture of an earlier step.
fn is_news(run: &ShownRun<'_>, statements: &[Statement]) -> bool {
    statements.iter().any(|it| !run.was_shown(it.since))
}

/// The top line stresses one thing at a time. What a step points at comes first. Otherwise the
/// premise gives way to a violation and to the tally, unless a story has yet to tell it, or nothing
/// else says why a property broke.
fn has_line(run: &ShownRun<'_>, is_news: bool) -> bool {
    let tally = run.illustration.tally.as_ref().map(|(phrase, _)| run.say(phrase));
    let is_named = |text: &str| run.targets().any(|it| run.is_named(&it, text, true));
    let is_needed = match run.direction.position {
        Some(_) => is_news,
        None => run.violation.is_some() && run.direction.remark.is_none(),
    };
    let is_free = tally.is_none() && !run.has_banner();
    !tally.as_deref().is_some_and(is_named)
        && (run.points_at(Part::Premise) || is_needed || is_free)
}

/// All statements share one frame.
fn draw_banner(canvas: &mut Canvas, plates: &[Plate], font: Font, is_quiet: bool) {
    let Some(frame) = plates.iter().map(|it| it.rect).reduce(Rect::joined) else { return };
    let is_usual = plates.iter().all(|it| matches!(it.kind, StatementKind::Setting));
    let colour = if is_usual { Colour::Soft } else { Colour::Warning };
    canvas.begin(Subject::Premise);
    for paint in [Paint::outline(colour, 1.0), Paint::faint(colour)] {
        canvas.boxed(frame, 5.0, if is_quiet { Paint::default() } else { paint });
    }
    for plate in plates {
        plate.draw(canvas, font, if is_quiet { Colour::Soft } else { Colour::Ink });
    }
    canvas.taken.push(frame);
}

/// A statement at the first place where it covers nothing. `rows` count [`STEPS`] from the top.
fn placed(canvas: &Canvas, statement: &Statement, stage: Rect, rows: &[u8]) -> Option<Plate> {
    let plate = plates(std::slice::from_ref(statement), font_for(stage), stage).pop()?;
    let size = plate.rect.size();
    let step = (stage.size() - size) * (1.0 / f32::from(STEPS));
    let corner = |x: u8, y: u8| Point::new(step.x * f32::from(x), step.y * f32::from(y));
    let corners = rows.iter().flat_map(|row| (0..=STEPS).map(move |column| corner(column, *row)));
    let places = corners.map(|it| Rect::at(stage.corners()[0] + it, size));
    let rect = places.filter(|_| step.x >= 0.0).find(|rect| !covers(canvas, *rect))?;
    Some(Plate { rect, ..plate })
}

/// Messages do not count, or the plate would jump while they pass.
fn covers(canvas: &Canvas, rect: Rect) -> bool {
    let still = canvas.picture.marks.iter().filter(|it| !matches!(it.subject, Subject::Message(_)));
    still.flat_map(|mark| &mark.shapes).any(|shape| match shape {
        Shape::Box(_, _, paint) if paint.is_faint => false,
        Shape::Box(other, ..) | Shape::Text(other, ..) => other.gap_to(rect) < 0.0,
        Shape::Path(..) | Shape::Sign(..) => false,
    })
}

/// The statements from left to right, in as many rows as they need.
fn plates(statements: &[Statement], font: Font, stage: Rect) -> Vec<Plate> {
    let (mut plates, mut corner, mut bottom) = (Vec::new(), stage.corners()[0], stage.top - GAP);
    let frame = SIGN_WIDTH + 2.0 * PADDING.x;
    for Statement { kind, headings, text, .. } in statements {
        let forms = headings.iter().map(|it| (it, wrapped(it, text, font, stage.size().x - frame)));
        let Some((heading, lines)) = forms.min_by_key(|(_, lines)| lines.len()) else { continue };
        let width = font.widest(&lines).max(indent(heading, font) + font.width(&lines[0]));
        let height = float(lines.len()) * font.line_height() + 2.0 * padding(font).y;
        let size = Point::new(width + frame, height);
        if corner.x + size.x > stage.right {
            corner = Point::new(stage.left, bottom + GAP);
        }
        let rect = Rect::at(corner, size);
        (corner.x, bottom) = (rect.right + 1.5 * GAP, bottom.max(rect.bottom));
        plates.push(Plate { kind: *kind, rect, heading: heading.clone(), lines });
    }
    plates
}

fn padding(font: Font) -> Point {
    if font == Font::SMALL { Point::new(PADDING.x, 1.5) } else { PADDING }
}

fn bold(font: Font) -> Font {
    Font { is_bold: true, ..font }
}

/// How far behind the beginning of its heading a text begins.
fn indent(heading: &str, font: Font) -> f32 {
    if heading.is_empty() { 0.0 } else { bold(font).width(heading) + GAP }
}

fn wrapped(heading: &str, text: &str, font: Font, width: f32) -> Vec<String> {
    let first = font.wrap(text, width - indent(heading, font)).into_iter().next();
    let first = first.unwrap_or_default();
    let rest = font.wrap(text.strip_prefix(&first).unwrap_or_default(), width);
    [vec![first], rest].concat()
}

impl Plate {
    fn leave_out(&self, canvas: &mut Canvas) {
        canvas.picture.left_out.extend(self.lines.iter().cloned());
    }

    fn draw(&self, canvas: &mut Canvas, font: Font, ink: Colour) {
        let (colour, sign) = match self.kind {
            StatementKind::BrokenRule => (Colour::Warning, icondata_lu::LuShieldOff),
            StatementKind::Fault => (Colour::Warning, icondata_lu::LuUnplug),
            StatementKind::Setting => (Colour::Soft, icondata_lu::LuSlidersHorizontal),
        };
        let mut start = self.rect.corners()[0] + padding(font);
        start.y += font.line_height() / 2.0;
        canvas.sign(start + Point::new(7.0, 0.0), 14.0, sign.data, colour);
        start.x += SIGN_WIDTH;
        canvas.text(start, Align::Left, &self.heading, bold(font), ink);
        let mut next = start + Point::new(indent(&self.heading, font), 0.0);
        for line in &self.lines {
            canvas.text(next, Align::Left, line, font, ink);
            next = Point::new(start.x, next.y + font.line_height());
        }
    }
}
