//! The page's access to the lab: one session and one diagram, shared by all parts of the page.

mod drawing;
mod open_run;
mod restarts;
mod story;

use crate::base::node_names::NodeNames;
use crate::browser::run_chunks::loaded_figures;
use crate::diagram::geometry::Point;
use crate::diagram::painter::Painter;
use crate::state::memory::Memory;
use crate::state::playable::Playable;
use crate::state::time_scale::CoarseTime;
use faultline_explain::playground::{Follower, Narration};
use faultline_explain::settings;
use faultline_kernel::NodeId;
use faultline_picture::Picture;
use faultline_scenario::Scenario;
use faultline_session::{Command, DisplayState, Session, describe, saved};
use faultline_wasm::view_options::ViewOptions;
use std::cell::{Cell, RefCell, RefMut};
use std::rc::Rc;
use yew::Callback;

pub(crate) use open_run::OpenRun;

thread_local! {
    static OPENED: Cell<u32> = const { Cell::new(0) };
}

/// A number that no other run or session of this page has.
pub(crate) fn next_number() -> u32 {
    OPENED.set(OPENED.get().wrapping_add(1));
    OPENED.get()
}

/// Whether a command changes the run or chooses a branch, as opposed to moving within it.
pub(crate) fn is_change(command: &Command) -> bool {
    use Command::{Branch, Intervene, InterveneAll, Redo, Undo};
    matches!(command, Intervene(_) | InterveneAll(_) | Undo | Redo | Branch(_))
}

/// A shared reference to the session and the diagram.
#[derive(Clone)]
pub(crate) struct LabHandle(Rc<LabState>);

struct LabState {
    number: Cell<u32>,
    memory: RefCell<Memory>,
    run: RefCell<OpenRun>,
    /// The run as it was before its settings were changed; after the way back, the changed one.
    earlier: RefCell<Option<OpenRun>>,
    /// How many interventions the changed run had at first.
    planned: Cell<usize>,
    /// Whether the changed run is shown.
    shows_changed: Cell<bool>,
    restarts: RefCell<restarts::Restarts>,
    /// Whether the last change to the run was made by the reader, and not by a link or a host.
    is_readers_work: Cell<bool>,
    /// Whether the story stays beside a run that its reader has changed.
    keeps_story: Cell<bool>,
    /// Whether the run or its presentation has a change that the address does not have yet.
    has_change: Cell<bool>,
    /// The share of its speed at which the run plays while the reader reaches for a message.
    pace: Cell<f64>,
    /// Whether the reader waits to catch a message, which no picture may then skip.
    is_catching: Cell<bool>,
    painter: RefCell<Option<Painter>>,
    /// Whether it has asked for a frame in which the picture moves on.
    awaits_frame: Cell<bool>,
    after_drawing: RefCell<Option<Callback<()>>>,
}

/// What a panel shows. It has to be redrawn when this changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct ViewVersion {
    /// Rises with every scenario that is opened.
    pub(crate) epoch: u32,
    /// The revision of the session and the selection.
    pub(crate) revision: u64,
    /// How many events have happened at the current moment.
    pub(crate) events: u32,
    /// Time also passes without events, and moves the marks of the timeline and the bars of waits.
    time: CoarseTime,
}

impl PartialEq for LabHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl LabHandle {
    /// Wraps a session. There is no diagram yet.
    pub(crate) fn new(run: OpenRun) -> Self {
        Self(Rc::new(LabState {
            number: Cell::new(next_number()),
            memory: RefCell::default(),
            run: RefCell::new(run),
            earlier: RefCell::new(None),
            planned: Cell::new(0),
            shows_changed: Cell::new(false),
            restarts: RefCell::default(),
            is_readers_work: Cell::new(false),
            keeps_story: Cell::new(false),
            has_change: Cell::new(false),
            pace: Cell::new(1.0),
            is_catching: Cell::new(false),
            painter: RefCell::new(None),
            awaits_frame: Cell::new(false),
            after_drawing: RefCell::new(None),
        }))
    }

    /// Tells the run from all others of this page. A change of settings keeps it.
    pub(crate) fn number(&self) -> u32 {
        self.0.number.get()
    }

    /// What a part of the page remembers about this run. See [`Memory`].
    pub(crate) fn memory<T: Default + 'static>(&self) -> Rc<T> {
        self.0.memory.borrow().get()
    }

    /// Reads the session.
    pub(crate) fn read<R>(&self, read: impl FnOnce(&Session) -> R) -> R {
        read(&self.0.run.borrow().session)
    }

    /// Reads the session together with what is displayed of it.
    pub(crate) fn read_displayed<R>(&self, read: impl FnOnce(&Session, &DisplayState) -> R) -> R {
        let run = self.0.run.borrow();
        read(&run.session, &run.display)
    }

    fn session_mut(&self) -> RefMut<'_, Session> {
        RefMut::map(self.0.run.borrow_mut(), |run| &mut run.session)
    }

    /// The picture of the current moment on a stage of this size.
    pub(crate) fn picture(&self, size: Point) -> Picture {
        self.read_displayed(|session, display| {
            describe::picture_with(session, display, loaded_figures(), size)
        })
    }

    /// What there is to show now. `epoch` is the number of the scenario on this page.
    pub(crate) fn view_version(&self, epoch: u32) -> ViewVersion {
        self.read(|session| ViewVersion {
            epoch,
            revision: self.0.run.borrow().revision(),
            events: session.timeline().moment().events,
            time: CoarseTime::of(session.timeline().moment().time),
        })
    }

    /// What the nodes are called.
    pub(crate) fn names(&self) -> NodeNames {
        self.read(NodeNames::of_run)
    }

    /// Sends a command to the session.
    pub(crate) fn apply(&self, command: Command) -> Result<(), String> {
        self.note_intervention(&command);
        if matches!(command, Command::SeekTime(_)) {
            self.draw_next_at_once();
        }
        if is_change(&command) || matches!(command, Command::ReturnToStory) {
            self.note_change(None);
        }
        if is_change(&command) {
            self.0.has_change.set(true);
        }
        let mut session = self.session_mut();
        session.apply(command).map_err(|error| error.to_string())
    }

    /// Sends a command. If it lets the run play, the story plays `through` or waits for its reader.
    pub(crate) fn go_on(&self, command: Command, through: bool) -> Result<(), String> {
        self.session_mut().go_on(command, through)
    }

    fn note_intervention(&self, command: &Command) {
        if matches!(command, Command::Intervene(_) | Command::InterveneAll(_)) {
            self.0.is_readers_work.set(true);
            self.keep_story_if_followed();
            self.0.restarts.borrow_mut().undone.clear();
        }
    }

    /// Whether the user has changed the run or its presentation since the last call. A change that
    /// waits for a replay counts once it has happened.
    pub(crate) fn take_change(&self) -> bool {
        !self.read(|session| session.timeline().pending()) && self.0.has_change.take()
    }

    /// Whether the reader has made the last change to the run.
    pub(crate) fn is_readers_work(&self) -> bool {
        self.0.is_readers_work.get()
    }

    /// Notes that the run comes from someone else's link.
    pub(crate) fn mark_received(&self) {
        self.0.run.borrow_mut().mark_received();
    }

    /// Whether someone else has made the run that was opened.
    pub(crate) fn is_received(&self) -> bool {
        self.0.run.borrow().display.is_received
    }

    /// Sends the commands that the view options ask for when the page opens.
    pub(crate) fn start(&self, options: &ViewOptions, through: bool) -> Result<(), String> {
        self.session_mut().start(options, through)
    }

    /// Lets a handler of the embedding interface turn a request of the host into commands.
    pub(crate) fn serve_host<Request, Reply>(
        &self,
        handler: fn(&mut Session, Request) -> Reply,
        request: Request,
    ) -> Reply {
        let before = self.is_readers_work().then(|| self.read(settings::intervention_count));
        let reply = handler(&mut self.session_mut(), request);
        let is_unchanged = |before| before == self.read(settings::intervention_count);
        self.0.is_readers_work.set(before.is_some_and(is_unchanged));
        if !self.is_readers_work() {
            self.note_change(None);
        }
        reply
    }

    /// What is going on at this moment. The next picture points at it.
    pub(crate) fn follow(&self, follower: &mut Follower) -> Option<Narration> {
        let run = &mut *self.0.run.borrow_mut();
        follower.follow(&mut run.session, &mut run.display)
    }

    /// Shows another view of the protocol. Like the next two, it does not change the run.
    pub(crate) fn set_view(&self, id: &str) {
        self.0.has_change.set(true);
        self.session_mut().set_view(id);
    }

    /// Tells the views which node is selected.
    pub(crate) fn select(&self, node: Option<NodeId>) {
        self.0.run.borrow_mut().select(node);
    }

    /// Puts a node at a place, or with `None` where the layout has it.
    pub(crate) fn place_node(&self, node: NodeId, place: Option<[u16; 2]>) {
        self.0.has_change.set(true);
        self.session_mut().place_node(node, place);
        if place.is_some() {
            self.draw_next_at_once();
        }
    }

    /// Puts a node back where it was before the reader moved it.
    pub(crate) fn put_node_back(&self, node: NodeId) {
        self.place_node(node, self.read(|session| session.timeline().home_place(node)));
    }

    /// Replaces the session by that of another scenario, and returns the run that was open.
    pub(crate) fn replace(&self, run: OpenRun) -> Self {
        let other = Self::new(run);
        self.swap(&other);
        other
    }

    /// Exchanges the run, with all that can be undone in it, for one that is not shown.
    pub(crate) fn swap(&self, other: &Self) {
        let (own, other) = (&self.0, &other.0);
        own.number.swap(&other.number);
        own.memory.swap(&other.memory);
        own.run.swap(&other.run);
        own.earlier.swap(&other.earlier);
        own.planned.swap(&other.planned);
        own.restarts.swap(&other.restarts);
        own.is_readers_work.swap(&other.is_readers_work);
        own.keeps_story.swap(&other.keeps_story);
        own.shows_changed.swap(&other.shows_changed);
        own.has_change.set(false);
        self.clear_picture();
    }

    /// See `Session::inherit_undo`.
    pub(crate) fn inherit_undo(&self, origin: &Self) {
        origin.read(|origin| self.session_mut().inherit_undo(origin));
    }

    /// Whether there is a run as it was before its settings were changed.
    pub(crate) fn has_earlier_run(&self) -> bool {
        self.0.earlier.borrow().is_some()
    }

    /// Whether the run that is shown is the changed one.
    pub(crate) fn shows_changed_run(&self) -> bool {
        self.0.shows_changed.get()
    }

    /// The scenario of that run.
    pub(crate) fn earlier_scenario(&self) -> Option<Scenario> {
        self.0.earlier.borrow().as_ref().map(|run| saved::scenario(run.session.timeline()))
    }

    /// Goes back to that run. Returns whether there was one.
    pub(crate) fn switch_run(&self) -> bool {
        let mut earlier = self.0.earlier.borrow_mut();
        let Some(other) = earlier.as_mut() else { return false };
        // The changed run is kept in its place, for *Two runs*.
        std::mem::swap(&mut *self.0.run.borrow_mut(), other);
        drop(earlier);
        self.0.restarts.take();
        self.0.has_change.set(true);
        self.0.shows_changed.set(!self.0.shows_changed.get());
        self.clear_picture();
        true
    }

    /// Whether the run has a story, or had one before its settings were changed.
    pub(crate) fn has_story(&self) -> bool {
        let earlier = self.0.earlier.borrow();
        self.read(|session| session.story().is_told())
            || earlier.as_ref().is_some_and(|run| run.session.story().is_told())
    }

    /// Whether the nodes run a user's program.
    pub(crate) fn has_program(&self) -> bool {
        self.read(|session| session.timeline().has_program())
    }

    /// Advances the run by a frame. Returns whether the current moment has changed.
    pub(crate) fn advance(&self, elapsed_ms: f64) -> bool {
        /// How many events of a long seek are replayed in one frame.
        const EVENTS_PER_FRAME: u32 = 4_000;
        let mut session = self.session_mut();
        let seeking = session.timeline().pending();
        if seeking {
            session.work(EVENTS_PER_FRAME);
        }
        let pace = self.0.pace.get();
        pace > 0.0 && session.tick(elapsed_ms * pace) || seeking
    }

    /// Advances the run at once as far as the frames of this time would, for a reader who wants no
    /// motion. It waits while the reader reaches for a message.
    pub(crate) fn advance_without_motion(&self, elapsed_ms: f64) {
        const FRAME_MS: f64 = 16.0;
        if self.0.pace.get() >= 1.0 {
            let mut session = self.session_mut();
            if self.0.is_catching.get() {
                return session.tick_in_steps(elapsed_ms);
            }
            for _ in 0..(elapsed_ms / FRAME_MS).ceil() as u32 {
                session.tick(FRAME_MS);
            }
        }
    }

    /// Slows a playing run to this share of its speed. At 0 it stands, but is not paused.
    pub(crate) fn set_pace(&self, pace: f64) {
        self.0.pace.set(pace);
    }

    /// Sets whether the reader waits to catch a message.
    pub(crate) fn set_catching(&self, is_catching: bool) {
        self.0.is_catching.set(is_catching);
    }
}
