//! What is around the picture, and what the reader may do.
//!
//! [`chrome`] is the only place that decides this from the mode, the options of the address and the
//! course. Components read its result. It is pure, so it is tested without a browser.

mod mode;
mod permissions;
#[cfg(test)]
mod tests;

pub(crate) use mode::Mode;
pub(crate) use permissions::Permissions;

use crate::actions::allowed::Inspection;
use faultline_wasm::view_options::ViewOptions;

/// What the page has to know about the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct RunFacts {
    pub(crate) kind: RunKind,
    pub(crate) has_story: bool,
    /// Whether the playground has taken the place of the story, or there is none.
    pub(crate) is_in_playground: bool,
    /// Whether a concept shows the run as its example.
    pub(crate) is_example: bool,
}

/// What the nodes of a run follow.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum RunKind {
    /// A protocol of the library.
    #[default]
    Library,
    /// The same, with so many nodes that only their counts are known.
    Swarm,
    /// A user's program.
    Program,
    Recording,
    /// A space-time diagram that a user has drawn.
    Diagram,
}

/// What the address and the course have chosen.
#[derive(Clone, Copy)]
pub(crate) struct Options<'a> {
    pub(crate) address: &'a ViewOptions,
    pub(crate) is_in_course: bool,
    /// Whether graded homework is open, or the reader has only followed a link out of it.
    pub(crate) is_graded: bool,
}

/// Where the page is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Host {
    /// In a tab of its own.
    Page,
    /// Within another page.
    Frame,
    /// The same, with only a caption and one row of controls.
    Figure,
    /// On the whole screen.
    Present,
}

/// How wide the page is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SizeClass {
    Narrow,
    /// There is space for a column beside the stage.
    Wide,
}

/// What each part of the page has, and what the reader may do.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Chrome {
    pub(crate) header: Header,
    /// The current one of *Tour*, *Stories*, *Playground* and *Ask*, if they are offered.
    pub(crate) section: Option<Section>,
    pub(crate) guide: Guide,
    pub(crate) stage: Staged,
    pub(crate) details: Details,
    /// What the menus are about.
    pub(crate) subject: Subject,
    /// Whether the run is a part of a text.
    pub(crate) is_in_text: bool,
    /// Whether the run is seen: the map, the graph of a concept and questions hide it.
    pub(crate) shows_run: bool,
    /// Whether the stage has the whole page, because the guide does not fit beside it.
    pub(crate) hides_guide: bool,
    pub(crate) has_toolbar: bool,
    /// Whether the reader can choose a moment. Otherwise the keys of playback turn the pages.
    pub(crate) has_timeline: bool,
    pub(crate) inspection: Inspection,
    pub(crate) may: Permissions,
}

/// What the header is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Header {
    Hidden,
    /// The first screen.
    Home,
    Run,
}

/// The ways into a protocol.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Section {
    Tour,
    Stories,
    Playground,
    Ask,
}

/// What speaks to the reader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Guide {
    /// The stage has all that is said.
    Silent,
    /// One sentence and the ways to begin.
    Welcome,
    /// The story, if the run has one.
    Story,
    Playground,
    Tour,
    /// The editor of scripts with its preview.
    Script,
    /// One caption above one row of controls.
    Caption,
}

/// What the stage shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Staged {
    Picture,
    Comparison,
    Question,
    DiagramEditor,
}

/// When the state, the properties and the events are shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Details {
    Never,
    OnRequest,
    /// The column has nothing else.
    Always,
}

/// What a page is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Subject {
    /// A run of a protocol of the library.
    Run,
    Swarm,
    Question,
    Comparison,
    /// A user's program, recording or diagram.
    OwnWork,
    /// The map, a concept or a course.
    Text,
    FirstScreen,
}

/// Decides what the page is like.
pub(crate) fn chrome(
    mode: &Mode,
    run: RunFacts,
    options: Options<'_>,
    host: Host,
    size: SizeClass,
) -> Chrome {
    let stage = stage(mode, run);
    let guide = guide(mode, run, stage, host);
    let is_in_text = mode.place().is_some();
    let may = Permissions::of(mode, run, options);
    let has_panels = is_in_text || options.address.panels.has_column();
    let has_own_column =
        is_in_text || run.is_in_playground || run.has_story || run.kind == RunKind::Program;
    Chrome {
        header: match guide {
            Guide::Caption => Header::Hidden,
            Guide::Welcome => Header::Home,
            _ => Header::Run,
        },
        section: section(mode, run).filter(|_| offers_playground(run.kind, options.address)),
        guide,
        stage,
        details: match guide {
            Guide::Story if !has_own_column => Details::Always,
            Guide::Story | Guide::Playground => Details::OnRequest,
            _ => Details::Never,
        },
        subject: subject(mode, run, stage),
        is_in_text,
        shows_run: mode.question().is_none() && (!is_in_text || run.is_example),
        hides_guide: stage == Staged::Comparison
            && (size == SizeClass::Narrow || options.address.embed),
        has_toolbar: may.change && guide != Guide::Tour,
        has_timeline: !matches!(guide, Guide::Welcome | Guide::Tour),
        inspection: match guide {
            Guide::Welcome => Inspection::Nothing,
            Guide::Story | Guide::Playground if has_panels => Inspection::State,
            _ => Inspection::Causes,
        },
        may,
    }
}

/// Whether a run of this kind has a playground, and the options allow that.
pub(crate) fn offers_playground(kind: RunKind, options: &ViewOptions) -> bool {
    matches!(kind, RunKind::Library | RunKind::Swarm) && options.has_playground()
}

/// The section of a mode, whether or not the sections are offered.
pub(crate) fn section(mode: &Mode, run: RunFacts) -> Option<Section> {
    match mode {
        Mode::First | Mode::Place(_) => None,
        Mode::Ask { behind, .. } if mode.comparison().is_some() => {
            section(behind.as_deref().unwrap_or(&Mode::Run), run)
        }
        Mode::Ask { .. } => Some(Section::Ask),
        Mode::Tour(_) => Some(Section::Tour),
        Mode::Script(_) => Some(Section::Stories),
        Mode::Run if run.has_story && !run.is_in_playground => Some(Section::Stories),
        Mode::Run => Some(Section::Playground),
    }
}

fn stage(mode: &Mode, run: RunFacts) -> Staged {
    match mode {
        Mode::Ask { .. } if mode.comparison().is_some() => Staged::Comparison,
        Mode::Ask { .. } => Staged::Question,
        Mode::Run if run.kind == RunKind::Diagram && !run.has_story => Staged::DiagramEditor,
        _ => Staged::Picture,
    }
}

fn guide(mode: &Mode, run: RunFacts, stage: Staged, host: Host) -> Guide {
    // An editor is presented as it is.
    let has_caption = host == Host::Figure || host == Host::Present && run.kind != RunKind::Program;
    match mode {
        Mode::First => Guide::Welcome,
        Mode::Script(_) => Guide::Script,
        Mode::Tour(_) => Guide::Tour,
        Mode::Place(_) => Guide::Story,
        _ if matches!(stage, Staged::Question | Staged::DiagramEditor) => Guide::Silent,
        Mode::Run if has_caption => Guide::Caption,
        _ if run.is_in_playground => Guide::Playground,
        _ => Guide::Story,
    }
}

fn subject(mode: &Mode, run: RunFacts, stage: Staged) -> Subject {
    match (mode, stage, run.kind) {
        (Mode::First, ..) => Subject::FirstScreen,
        (Mode::Place(_), ..) => Subject::Text,
        (_, Staged::Comparison, _) => Subject::Comparison,
        (_, Staged::Question, _) => Subject::Question,
        (.., RunKind::Library) => Subject::Run,
        (.., RunKind::Swarm) => Subject::Swarm,
        (.., RunKind::Program | RunKind::Recording | RunKind::Diagram) => Subject::OwnWork,
    }
}
