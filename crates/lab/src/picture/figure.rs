//! The place of the figure, and what each kind of figure must be able to do.

use super::arrangement::Arrangement;
use super::canvas::Canvas;
use super::flights::Flight;
use super::geometry::{Point, Rect};
use super::shapes::{Colour, Paint, Subject};
use super::view_of_run::ViewOfRun;
use super::{premise, traces};
use crate::Scenario;
use crate::catalogue::words::plain;
use faultline_kernel::illustration::{Figure, FigurePlace, Structure};

/// The free space on each side of the line before a figure: beside the nodes, and below them.
const GAP_BESIDE: f32 = 12.0;
const GAP_BELOW: f32 = 6.0;
/// The height that the nodes keep above a figure, and the least if the figure asks for more.
const NODES_HEIGHT: f32 = 132.0;
const NODES_HEIGHT_MIN: f32 = 84.0;

/// A kind of figure.
pub(crate) trait Drawn {
    /// The height without which it is not drawn. It does not change during a run.
    fn height_min(&self) -> f32;

    /// Draws it in an area of its own. A mark for [`Subject::Figure`] has been begun.
    fn draw(&self, canvas: &mut Canvas, run: &ViewOfRun<'_>, area: Rect);

    /// Draws it as the whole stage, with the nodes in it. `None` if it cannot, with nothing drawn.
    fn draw_alone(&self, _: &mut Canvas, _: &ViewOfRun<'_>, _area: Rect) -> Option<FigureStage> {
        None
    }

    /// What it shows, as a table whose first row has the headings.
    fn table(&self, run: &ViewOfRun<'_>) -> Vec<Vec<String>>;
}

/// The nodes of a figure that is the whole stage.
pub(crate) struct FigureStage {
    pub(super) nodes: Arrangement,
    /// Whether the figure has drawn nodes, messages, cuts, partitions and the violation. Otherwise
    /// these are drawn as in a graph, over the figure.
    pub(super) is_complete: bool,
}

/// The figures and signs that one protocol uses. The build script writes one for each protocol, so
/// that the page loads them with it.
pub(crate) struct PictureKit {
    pub(crate) figure: fn(&Figure) -> Option<&dyn Drawn>,
    pub(crate) signs: &'static [(&'static str, &'static icondata_core::Icon)],
    /// The first load of the page has none.
    pub(crate) later_parts: Option<&'static LaterParts>,
}

/// What the first picture of the page does not need.
pub(crate) struct LaterParts {
    pub(super) premise: DrawPremise,
    pub(super) draw_traces: DrawTraces,
    pub(super) name_traces: DrawTraces,
    pub(super) draw_alone: DrawAlone,
}

pub(crate) static LATER_PARTS: LaterParts = LaterParts {
    premise: premise::draw,
    draw_traces: traces::draw,
    name_traces: traces::name,
    draw_alone: super::tree::alone::draw,
};

type DrawTraces = fn(&mut Canvas, &ViewOfRun<'_>, &Arrangement, &[Flight]);
type DrawAlone = fn(&mut Canvas, &ViewOfRun<'_>, &dyn Drawn, Rect) -> Option<FigureStage>;
type DrawPremise = fn(&mut Canvas, &ViewOfRun<'_>, &Scenario, (Rect, bool)) -> f32;

/// Draws a figure beside or below the nodes, unless these would be left too little. Returns the
/// space for them.
pub(super) fn draw_apart(
    canvas: &mut Canvas,
    run: &ViewOfRun<'_>,
    figure: &dyn Drawn,
    stage: Rect,
) -> Rect {
    let (size, height) = (stage.size(), figure.height_min());
    // Tiers need more width than a ring.
    let has_tiers = match &run.illustration.structure {
        Structure::Groups => run.scene.nodes.windows(2).any(|two| two[0].group != two[1].group),
        structure => *structure != Structure::Ring,
    };
    let is_grid = matches!(run.illustration.figure, Some(Figure::Grid(_)));
    let is_wide = size.x >= 580.0 && size.x >= size.y;
    let (is_wide, share) = match run.illustration.figure_place {
        // In a low frame a narrow grid is better than nodes without their cards.
        FigurePlace::Below(..=30) if is_grid && size.y < 400.0 && size.x >= 580.0 => (true, 0.3),
        FigurePlace::Below(percent) => (false, f32::from(percent) / 100.0),
        FigurePlace::Right(percent) => (is_wide, f32::from(percent.min(60)) / 100.0),
        _ => (is_wide, 0.3),
    };
    let (nodes, area, line) = if is_wide && height <= size.y {
        let width = match run.illustration.figure_place {
            FigurePlace::Right(percent) => (size.x * f32::from(percent.min(70)) / 100.0).max(180.0),
            _ => (size.x * if has_tiers { 0.29 } else { 0.4 }).clamp(230.0, 520.0),
        };
        let edge = stage.right - width - GAP_BESIDE;
        let line = [Point::new(edge, stage.top), Point::new(edge, stage.bottom)];
        let nodes = Rect { right: edge - GAP_BESIDE, ..stage };
        (nodes, Rect { left: edge + GAP_BESIDE, ..stage }, line)
    } else if height <= size.y - (size.y * (1.0 - share)).clamp(NODES_HEIGHT_MIN, NODES_HEIGHT) {
        let height = height.max((size.y * share).min(size.y - NODES_HEIGHT_MIN));
        let edge = stage.bottom - height - GAP_BELOW;
        let line = [Point::new(stage.left, edge), Point::new(stage.right, edge)];
        (Rect { bottom: edge - GAP_BELOW, ..stage }, Rect { top: edge + GAP_BELOW, ..stage }, line)
    } else {
        canvas.picture.left_out.push(plain("picture-figure"));
        return stage;
    };
    canvas.begin(Subject::Figure);
    canvas.path(line, Paint::line(Colour::Rule, 1.0));
    figure.draw(canvas, run, area);
    nodes
}
