//! Which program the editor gets: the user's latest, one that was kept, or that of a file.

use super::CodePanel;
use crate::base::words;
use crate::browser::crash_guard::has_crashed;
use crate::code::open_exercise::OpenExercise;
use crate::code::{choice, kept};
use crate::opening::host_results;
use crate::state::progress;
use faultline_foreign::Workload;
use std::rc::Rc;
use yew::prelude::*;

impl CodePanel {
    /// Whether the run is an unchanged one of the library, or has an assignment's starting code.
    pub(super) fn is_unchanged(&self, ctx: &Context<Self>) -> bool {
        match &self.exercise {
            Some(OpenExercise::Assignment(it)) => *it.spec().code == *self.running,
            _ => ctx.props().lab.read(choice::is_of_library),
        }
    }

    /// Shows what the user has made of the program. A run of the library, as it is, gives way to
    /// the code that was written last; any other link keeps its own.
    pub(super) fn open_own_code(&mut self, ctx: &Context<Self>) {
        let is_start =
            self.is_unchanged(ctx) && ctx.props().lab.read(|it| !it.story().opens_at_a_moment());
        // A page around this one can read the run, so there only the user runs what was kept.
        let is_framed = host_results::host().is_some();
        // The plain link leads to this workload, and stands for all of them.
        let is_any =
            !is_framed && self.exercise.is_none() && self.workload() == Workload::Broadcast;
        let fits = |it: &str| {
            kept::is_same_subject(it, &self.subject()) || is_any && Workload::named(it).is_ok()
        };
        let handed_in = || {
            let text = self.exercise.as_ref()?.handed_in_if_newest(&progress::current())?;
            kept::begin_anew();
            Some((self.subject(), text))
        };
        match is_start.then(|| handed_in().or_else(|| kept::open_latest(fits))).flatten() {
            Some((_, text)) if is_framed => self.text = text.into(),
            Some((subject, text)) => self.replace_text(ctx, text, Workload::named(&subject).ok()),
            None => self.text = kept::open_for(&self.running).map_or(self.text.clone(), Rc::from),
        }
    }

    pub(super) fn choose_workload(&mut self, ctx: &Context<Self>, workload: Workload) {
        if choice::is_written_for(&self.text, workload) {
            return self.run(ctx, Some(workload));
        }
        kept::begin_anew();
        let own = kept::open_latest(|subject| subject == workload.name());
        let text = own.map_or_else(|| choice::starter(workload), |(_, text)| text);
        self.replace_text(ctx, text, Some(workload));
    }

    pub(super) fn open_file(&mut self, ctx: &Context<Self>, text: String) {
        let mut workloads = [self.workload()].into_iter().chain(Workload::ALL.iter().copied());
        let workload = workloads.find(|it| choice::is_written_for(&text, *it));
        kept::begin_anew();
        self.replace_text(ctx, text, workload);
        self.keep();
    }

    pub(super) fn open_kept(&mut self, ctx: &Context<Self>, id: &str) {
        let entry = kept::read(|store| store.entries().into_iter().find(|it| it.0 == id));
        // If another tab has deleted it, it leaves the list.
        if let Some((_, entry)) = entry
            && let Some(text) = kept::change(|store| store.open(id))
        {
            let workload = choice::of_subject(&entry.subject);
            let is_free = self.exercise.is_none() && Workload::named(&entry.subject).is_ok();
            // What was written for an exercise stays with it, and elsewhere a copy is changed.
            if !is_free && entry.subject != self.subject() {
                kept::begin_anew();
            }
            self.replace_text(ctx, text, workload);
        }
    }

    /// Puts another program into the editor, and runs it. One that has crashed the page waits for
    /// *Run*, and the starting code runs in its place.
    pub(super) fn replace_text(
        &mut self,
        ctx: &Context<Self>,
        text: String,
        workload: Option<Workload>,
    ) {
        (self.shows_files, self.is_foreign) = (false, false);
        self.edition += 1;
        let (was_expanded, is_held) = (self.is_expanded, has_crashed(&text));
        let start =
            || choice::start_of(self.exercise.as_ref(), workload.unwrap_or(self.workload()));
        self.text = if is_held { start().into() } else { text.as_str().into() };
        self.run(ctx, workload);
        self.is_expanded = was_expanded;
        if is_held {
            (self.text, self.problem) = (text.into(), Some(words::plain("page-code-held")));
        }
    }
}
