//! Grades the receipts of a course, a few at a time, and shows the table.

use super::{Given, report, roster, teachers_copy};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::clock::{end_of_task, now_ms};
use crate::browser::unsaved_work::{self, Unsaved};
use crate::course::files::{NamedFile, named};
use crate::course::parts::{button, file_button, folder_button, item_title, save, typed};
use crate::course::shelf::OpenCourse;
use crate::opening::local_files::file_name;
use crate::widgets::icons::{Icon, icon};
use faultline_teaching::course::{
    Course, CourseFile, FileKind, Grade, Gradebook, ItemGrade, ReceiptFile, RefusedFile, Roster,
    is_ignored_file, is_submitted_file,
};
use js_sys::Array;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;
use yew::prelude::*;

/// The page is drawn again after grading for this long, in milliseconds.
const SLICE_MS: f64 = 100.0;

/// The grading of one course. It lasts while the teacher looks at other pages, and is not stored.
struct Grading {
    open: OpenCourse,
    /// The table that has shown it last.
    table: Scope<Grades>,
    book: Gradebook,
    waiting: VecDeque<NamedFile>,
    /// They are graded again if the teacher's file replaces the students' copy of the course.
    graded: Vec<(NamedFile, Option<ReceiptFile>)>,
    /// How many receipts were pasted, which numbers the next one.
    pasted: usize,
    /// The last file that was added by itself. One that comes with receipts may be a student's.
    added_alone: Option<NamedFile>,
}

impl Grading {
    fn take(&mut self, file: &NamedFile, bytes: &[u8]) {
        if FileKind::of(bytes) != FileKind::Course {
            let graded = self.book.grade(&file.name, bytes);
            if graded.source().is_some() {
                unsaved_work::set(Unsaved::Grades, true);
            }
            self.graded.push((file.clone(), graded.source().cloned()));
            return self.book.add_graded(graded);
        }
        let course = CourseFile::from_bytes(bytes).and_then(|it| it.course()).ok();
        let (is_submitted, in_use) = (is_submitted_file(&file.name), self.book.course());
        let is_in_use = |course: &Course| course.to_teachers_toml() == in_use.to_teachers_toml();
        if !is_submitted && course.as_ref().is_some_and(is_in_use) {
            return;
        }
        if !is_submitted
            && self.added_alone.as_ref() == Some(file)
            && let Some(book) = course.and_then(|it| teachers_copy::gradebook_of(it, &self.book))
        {
            self.book = book;
            self.waiting.extend(self.graded.drain(..).map(|(file, _)| file));
        } else {
            self.book.refuse(&file.name, &words::plain("page-grades-other-course"));
        }
    }

    fn remove(&mut self, row: &[ReceiptFile]) {
        self.book.remove(row);
        self.graded.retain(|(_, source)| source.as_ref().is_none_or(|it| !row.contains(it)));
        unsaved_work::set(Unsaved::Grades, self.graded.iter().any(|(_, source)| source.is_some()));
    }
}

thread_local! {
    static GRADING: RefCell<Option<Grading>> = const { RefCell::new(None) };
}

fn with_grading<R>(work: impl FnOnce(&mut Grading) -> R) -> Option<R> {
    GRADING.with_borrow_mut(|grading| grading.as_mut().map(work))
}

/// Begins with an empty table.
fn begin(open: &OpenCourse, table: &Scope<Grades>) -> Result<(), String> {
    GRADING.set(None);
    unsaved_work::set(Unsaved::Grades, false);
    let book = Gradebook::new(Course::clone(open)).map_err(|error| error.to_string())?;
    GRADING.set(Some(Grading {
        open: open.clone(),
        table: table.clone(),
        book,
        waiting: VecDeque::new(),
        graded: Vec::new(),
        pasted: 0,
        added_alone: None,
    }));
    Ok(())
}

fn add(files: Vec<NamedFile>) {
    let begins = with_grading(|grading| {
        let was_idle = grading.waiting.is_empty();
        grading.waiting.extend(files.into_iter().filter(|it| !is_ignored_file(&it.name)));
        was_idle && !grading.waiting.is_empty()
    });
    if begins == Some(true) {
        spawn_local(work());
    }
}

/// Grades the files that wait. Each stays the first in line until it is graded.
async fn work() {
    let redraw =
        || with_grading(|it| it.table.clone()).inspect(|table| table.send_message(Msg::Redraw));
    let mut drawn_ms = now_ms();
    while let Some(file) = with_grading(|it| it.waiting.front().cloned()).flatten() {
        let bytes = file.read().await;
        with_grading(|grading| {
            // The table may have been cleared meanwhile.
            if grading.waiting.pop_front_if(|first| *first == file).is_some() {
                match bytes {
                    Ok(bytes) => grading.take(&file, &bytes),
                    Err(reason) => grading.book.refuse(&file.name, &reason),
                }
            }
        });
        if now_ms() - drawn_ms > SLICE_MS {
            redraw();
            end_of_task().await;
            drawn_ms = now_ms();
        }
    }
    redraw();
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) open: OpenCourse,
    pub(super) files: Given<Cell<Vec<NamedFile>>>,
    pub(super) send: Callback<UserAction>,
}

pub(super) struct Grades {
    /// Why the course cannot be graded.
    problem: Option<String>,
}

pub(super) enum Msg {
    Add(Vec<NamedFile>),
    /// Reads a roster, or removes it.
    ChooseRoster(Option<NamedFile>),
    UseRoster(Result<Roster, String>),
    /// Removes the row with these receipts.
    Remove(Vec<ReceiptFile>),
    Save,
    SaveImport,
    Clear,
    Redraw,
}

impl Component for Grades {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { open, files, .. } = ctx.props();
        let goes_on = with_grading(|it| *it.open == **open) == Some(true);
        let problem = if goes_on { None } else { begin(open, ctx.link()).err() };
        with_grading(|grading| grading.table = ctx.link().clone());
        add_with_roster(ctx, files.0.take());
        Self { problem }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { open, send, .. } = ctx.props();
        match msg {
            Msg::Add(files) => add_with_roster(ctx, files),
            Msg::ChooseRoster(None) => _ = with_grading(|it| it.book.set_roster(None)),
            Msg::ChooseRoster(Some(file)) => {
                let link = ctx.link().clone();
                spawn_local(
                    async move { link.send_message(Msg::UseRoster(roster::read(file).await)) },
                );
            }
            Msg::UseRoster(Ok(roster)) => {
                if with_grading(|it| it.book.set_roster(Some(roster))).is_some() {
                    self.problem = None;
                }
            }
            Msg::UseRoster(Err(reason)) => self.problem = Some(reason),
            Msg::Remove(row) => _ = with_grading(|it| it.remove(&row)),
            Msg::Save => {
                let csv = with_grading(|grading| grading.book.to_csv_file()).unwrap_or_default();
                save(&file_name(open.title(), ".grades.csv"), &csv, send);
                unsaved_work::set(Unsaved::Grades, false);
            }
            Msg::SaveImport => {
                if let Some(Ok(import)) = with_grading(|grading| grading.book.to_import()) {
                    save(&file_name(open.title(), ".import.grades.csv"), &import.csv, send);
                    unsaved_work::set(Unsaved::Grades, false);
                }
            }
            Msg::Clear => self.problem = begin(open, ctx.link()).err(),
            Msg::Redraw => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, open) = (ctx.link(), &ctx.props().open);
        let course = with_grading(|it| it.book.course().clone());
        let course: &Course = course.as_ref().unwrap_or(open);
        let read =
            |it: &mut Grading| (it.book.grades(), it.book.refused().to_vec(), it.waiting.len());
        let (grades, refused, waiting) = with_grading(read).unwrap_or_default();
        let status = match waiting {
            0 => words::say("page-grades-count", &[("count", grades.len().into())]),
            _ => words::say("page-grades-waiting", &[("count", waiting.into())]),
        };
        // Here a damaged receipt is named in the list, and does not count as a scenario.
        let ondrop = link.callback(|event: DragEvent| {
            event.prevent_default();
            event.stop_propagation();
            let files = event.data_transfer().and_then(|data| data.files());
            Msg::Add(files.map(|files| named(&Array::from(&files))).unwrap_or_default())
        });
        let clear = button("page-grades-clear", "", link.callback(|()| Msg::Clear));
        let report = |it: &mut Grading| report::view(&it.book, &ctx.props().send);
        let report = if waiting == 0 { with_grading(report).flatten() } else { None };
        let is_roster_wrong =
            waiting == 0 && with_grading(|it| it.book.check_roster().is_err()) == Some(true);
        let is_empty = grades.is_empty() && refused.is_empty();
        html! {
            <div class="course-grades" {ondrop}>
                <div class="course-head">
                    <h1 tabindex="-1">{ words::plain("page-course-grade") }</h1>
                    <p>{ open.title() }</p>
                    <button type="button" class="primary-button"
                        disabled={grades.is_empty() || waiting > 0 || is_roster_wrong}
                        onclick={link.callback(|_| Msg::Save)}>
                        { words::plain("page-grades-save") }
                    </button>
                </div>
                <p class="course-notice" hidden={self.problem.is_none()}>
                    { self.problem.clone().unwrap_or_default() }
                </p>
                <>{ for teachers_copy::view_warning(course) }</>
                <div class="course-drop">
                    <p>{ words::plain("page-grades-drop") }</p>
                    <div class="course-buttons">
                        { file_button("page-grades-choose", true, link.callback(Msg::Add)) }
                        { folder_button("page-grades-choose-folder", link.callback(Msg::Add)) }
                        <>{ for (!is_empty).then_some(clear) }</>
                    </div>
                    { view_paste_field(link) }
                </div>
                <>{ for view_roster(ctx, &grades) }</>
                <p role="status">{ status }</p>
                { view_refused(&refused) }
                { view_table(course, &grades, link) }
                { report }
                <p class="secondary-text">{ words::plain("page-grades-about") }</p>
            </div>
        }
    }
}

/// Grades files, one of which may be the roster. Only a file that comes alone replaces a roster.
fn add_with_roster(ctx: &Context<Grades>, mut files: Vec<NamedFile>) {
    if let [file] = &files[..] {
        with_grading(|grading| grading.added_alone = Some(file.clone()));
    }
    let lacks_roster = with_grading(|it| it.book.roster().is_none()) == Some(true);
    let is_wanted = files.len() == 1 || (lacks_roster && ctx.props().open.has_problems());
    let rosters: Vec<usize> =
        (0..files.len()).filter(|it| roster::is_roster(&files[*it])).collect();
    if is_wanted && let [index] = rosters[..] {
        ctx.link().send_message(Msg::ChooseRoster(Some(files.remove(index))));
    }
    add(files);
}

/// A receipt that was handed in as text is graded as soon as it is pasted.
fn view_paste_field(link: &Scope<Grades>) -> Html {
    let oninput = link.batch_callback(|event: InputEvent| {
        let field = event.target().filter(|_| event.input_type() == "insertFromPaste")?;
        let number = with_grading(|grading| {
            grading.pasted += 1;
            grading.pasted
        })?;
        let name = words::say("page-grades-pasted", &[("number", number.into())]);
        let file = NamedFile::new(name, typed(&event).as_bytes())?;
        js_sys::Reflect::set(&field, &"value".into(), &"".into()).ok()?;
        Some(Msg::Add(vec![file]))
    });
    let label = words::plain("page-grades-paste");
    html! {
        <div class="course-field">
            <textarea rows="1" aria-label={label.clone()} placeholder={label} {oninput} />
        </div>
    }
}

fn view_roster(ctx: &Context<Grades>, grades: &[Grade]) -> Option<Html> {
    let choose = ctx.link().callback(Msg::ChooseRoster);
    let save = ctx.link().callback(|()| Msg::SaveImport);
    with_grading(|Grading { book, waiting, .. }| {
        let is_ready = waiting.is_empty() && !grades.is_empty() && book.roster().is_some();
        roster::view(book, grades, is_ready, &choose, save)
    })
}

fn view_refused(refused: &[RefusedFile]) -> Html {
    let title = words::say("page-grades-refused", &[("count", refused.len().into())]);
    let row = |it: &RefusedFile| html! { <li><b>{ &it.file }</b>{ ": " }{ &it.reason }</li> };
    html! {
        <section class="course-notice" hidden={refused.is_empty()} aria-label={title.clone()}>
            <h2>{ title }</h2>
            <ul>{ for refused.iter().map(row) }</ul>
        </section>
    }
}

fn view_table(course: &Course, grades: &[Grade], link: &Scope<Grades>) -> Html {
    let of = |part: usize, all: usize| {
        words::say("page-course-position", &[("place", part.into()), ("count", all.into())])
    };
    let cell = |item: &ItemGrade| {
        let text = match (item.max, item.is_done) {
            (0, true) => words::plain("page-course-is-done"),
            (0, false) => words::plain("page-grades-not-done"),
            _ => of(item.score, item.max),
        };
        // A problem is done once it is answered, but a wrong answer must not look right.
        let is_good = item.is_done && (item.problem.is_none() || item.score == item.max);
        html! { <td class={classes!(is_good.then_some("done"))}>{ text }</td> }
    };
    let row = |grade: &Grade| {
        let (student, sources) =
            (grade.student.as_ref().unwrap_or(&grade.name), grade.sources().to_vec());
        let parts = [("name", student.as_str().into()), ("file", grade.file.as_str().into())];
        let label = words::say("page-grades-remove", &parts);
        // The second click of a double click would hit the row that has moved up.
        let onclick = link.batch_callback(move |event: MouseEvent| {
            (event.detail() < 2).then(|| Msg::Remove(sources.clone()))
        });
        html! {
            <tr class={classes!((grade.failed > 0 || grade.is_flagged).then_some("failed"))}>
                <th scope="row">
                    { student }
                    if let Some(id) = grade.student_id() {
                        <small>
                            { words::say("page-id-in-table", &[("id", id.into())]) }
                        </small>
                    }
                    <small>{ &grade.file }</small>
                </th>
                <td><b>{ of(grade.score, grade.max) }</b></td>
                <td class="course-remarks warning">
                    { for grade.notes.iter().map(|note| html! { <p>{ note }</p> }) }
                </td>
                <>{ for grade.items.iter().map(cell) }</>
                <td class="course-row-action">
                    <button type="button" class="icon-button" title={label.clone()}
                        aria-label={label} {onclick}>
                        { icon(Icon::Close) }
                    </button>
                </td>
            </tr>
        }
    };
    let titles = ["page-grades-name", "page-grades-score", "page-grades-notes"].map(words::plain);
    let titles = titles.into_iter().chain(course.items().iter().map(item_title));
    html! {
        <div class="course-table" role="region" tabindex="0" hidden={grades.is_empty()}
            aria-label={words::plain("page-grades")}>
            <table>
                <thead>
                    <tr>
                        { for titles.map(|it| html! { <th scope="col">{ it }</th> }) }
                        <td />
                    </tr>
                </thead>
                <tbody>{ for grades.iter().map(row) }</tbody>
            </table>
        </div>
    }
}
