//! The report below the table of grades: what the class got wrong, and who made which mistake.

mod work;

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::mount_page::add_styles;
use crate::course::parts::item_title;
use crate::course::tour_item::chapters;
use faultline_teaching::course::{Attempt, ClassReport, Gradebook, Item, Mistake, ReportRow};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Once;
use web_sys::HtmlSelectElement;
use work::Work;
use yew::prelude::*;

/// How many rows are shown at first.
const FIRST_ROWS: usize = 6;

/// The report, if there is anything in it.
pub(super) fn view(book: &Gradebook, send: &Callback<UserAction>) -> Option<Html> {
    static STYLES: Once = Once::new();
    // The report can be read without them.
    STYLES.call_once(|| drop(add_styles(include_str!("report.css"))));
    let report = Some(book.report()).filter(|it| it.receipts > 0 && !it.rows.is_empty())?;
    let (report, items) = (Rc::new(report), Rc::<[Item]>::from(book.course().items()));
    Some(html! { <Report {report} {items} send={send.clone()} /> })
}

#[derive(Properties, PartialEq)]
struct Props {
    report: Rc<ClassReport>,
    items: Rc<[Item]>,
    send: Callback<UserAction>,
}

/// A student is known by the index of the grade, and a row by its index in the report.
#[derive(Default)]
struct Report {
    shows_all: bool,
    only_student: Option<usize>,
    open_row: Option<usize>,
    /// Whose work is shown in the open row.
    open_student: Option<usize>,
}

enum Msg {
    ToggleAll,
    OnlyStudent(Option<usize>),
    ToggleRow(usize),
    ToggleWork(usize),
}

impl Component for Report {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        if ctx.props().report != before.report {
            *self = Self::default();
        }
        true
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        let toggled = |open: Option<usize>, pressed| (open != Some(pressed)).then_some(pressed);
        match msg {
            Msg::ToggleAll => self.shows_all = !self.shows_all,
            Msg::OnlyStudent(student) => *self = Self { only_student: student, ..Self::default() },
            Msg::ToggleRow(row) => {
                self.open_row = toggled(self.open_row, row);
                self.open_student = self.only_student;
            }
            Msg::ToggleWork(student) => self.open_student = toggled(self.open_student, student),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let mut rows: Vec<_> = ctx.props().report.rows.iter().enumerate().collect();
        if self.only_student.is_some() {
            rows.retain(|(_, row)| attempts(row).any(|attempt| self.includes(attempt)));
        }
        let count = rows.len();
        rows.truncate(if self.shows_all { count } else { FIRST_ROWS });
        let more = if self.shows_all { "page-report-fewer" } else { "page-report-all" };
        html! {
            <section class="course-card class-report" aria-label={words::plain("page-report")}>
                <div class="report-head">
                    <h2>{ words::plain("page-report") }</h2>
                    { self.view_filter(ctx) }
                </div>
                <p class="secondary-text">{ words::plain("page-report-about") }</p>
                <ol>{ for rows.into_iter().map(|(place, row)| self.view_row(ctx, place, row)) }</ol>
                if count > FIRST_ROWS {
                    <button type="button" class="text-button"
                        onclick={ctx.link().callback(|_| Msg::ToggleAll)}>
                        { words::say(more, &[("count", count.into())]) }
                    </button>
                }
            </section>
        }
    }
}

impl Report {
    fn includes(&self, attempt: &Attempt) -> bool {
        self.only_student.is_none_or(|student| student == attempt.grade)
    }

    fn view_filter(&self, ctx: &Context<Self>) -> Option<Html> {
        let all = ctx.props().report.rows.iter().flat_map(attempts);
        let students: BTreeMap<usize, &str> = all.map(|it| (it.grade, it.name.as_str())).collect();
        let option = |student: Option<usize>, name: &str| {
            let value = student.map(|grade| grade.to_string()).unwrap_or_default();
            let selected = student == self.only_student;
            // A browser ignores `selected` of an option that was once chosen, so it is replaced.
            let key = format!("{value} {selected}");
            html! { <option {key} {value} {selected}>{ name }</option> }
        };
        let class = option(None, &words::plain("page-report-class"));
        let others = students.iter().map(|(grade, name)| option(Some(*grade), name));
        let onchange = ctx.link().callback(|event: Event| {
            let list: HtmlSelectElement = event.target_unchecked_into();
            Msg::OnlyStudent(list.value().parse().ok())
        });
        let list = html! {
            <label>
                <span>{ words::plain("page-report-filter") }</span>
                <select {onchange}>{ for [class].into_iter().chain(others) }</select>
            </label>
        };
        (!students.is_empty()).then_some(list)
    }

    fn view_row(&self, ctx: &Context<Self>, place: usize, row: &ReportRow) -> Html {
        let (title, number) = origin(row, &ctx.props().items[row.item - 1]);
        let arguments = [
            ("item", row.item.into()),
            ("title", title.into()),
            ("kind", row.kind.into()),
            ("number", number.into()),
            ("right", row.right.into()),
            ("wrong", row.wrong.into()),
            ("missing", row.missing.into()),
        ];
        let is_open = self.open_row == Some(place);
        html! {
            <li>
                <button type="button" class="report-row" aria-expanded={is_open.to_string()}
                    onclick={ctx.link().callback(move |_| Msg::ToggleRow(place))}>
                    <span>
                        <b>{ &row.text }</b>
                        <small>{ words::say("page-report-part", &arguments) }</small>
                    </span>
                    <span>
                        { view_bar(row) }
                        <small>{ words::say("page-report-counts", &arguments) }</small>
                    </span>
                </button>
                if is_open {
                    <div class="report-mistakes">
                        { for row.mistakes.iter().filter_map(|it| self.view_mistake(ctx, row, it)) }
                        if row.missing > 0 && self.only_student.is_none() {
                            <p>{ words::say("page-report-missing", &arguments) }</p>
                        } else if row.wrong == 0 {
                            <p>{ words::plain("page-report-all-right") }</p>
                        }
                    </div>
                }
            </li>
        }
    }

    fn view_mistake(
        &self,
        ctx: &Context<Self>,
        row: &ReportRow,
        mistake: &Mistake,
    ) -> Option<Html> {
        let students = || mistake.students.iter().filter(|attempt| self.includes(attempt));
        students().next()?;
        let is_open = |attempt: &Attempt| self.open_student == Some(attempt.grade);
        let student = |attempt: &Attempt| {
            let (grade, title) = (attempt.grade, attempt.file.clone());
            html! {
                if attempt.has_work() {
                    <button type="button" {title} aria-expanded={is_open(attempt).to_string()}
                        onclick={ctx.link().callback(move |_| Msg::ToggleWork(grade))}>
                        { &attempt.name }
                    </button>
                } else {
                    <span {title}>{ &attempt.name }</span>
                }
            }
        };
        let id =
            if mistake.expected.is_some() { "page-report-answer" } else { "page-report-fails" };
        let arguments = [
            ("count", mistake.students.len().into()),
            ("text", mistake.text.as_str().into()),
            ("expected", mistake.expected.as_deref().unwrap_or_default().into()),
        ];
        let Props { items, send, .. } = ctx.props();
        Some(html! {
            <div>
                <p>{ words::say(id, &arguments) }</p>
                <div class="report-students">{ for students().map(student) }</div>
                if let Some(attempt) = students().find(|it| is_open(it) && it.has_work()) {
                    <Work key={attempt.grade} attempt={attempt.clone()}
                        item={items[row.item - 1].clone()} send={send.clone()} />
                }
            </div>
        })
    }
}

/// The title of the story or chapter that a row comes from, and the row's number there.
fn origin(row: &ReportRow, item: &Item) -> (String, usize) {
    let mut number = row.number;
    let whole_tour = item.tour_part().filter(|part| part.chapter.is_none());
    for chapter in whole_tour.into_iter().flat_map(|part| chapters(part.tour)) {
        let count = if row.kind == "task" { chapter.tasks() } else { chapter.questions() };
        if number <= count {
            return (item_title(&chapter), number);
        }
        number -= count;
    }
    (item_title(item), row.number)
}

fn attempts(row: &ReportRow) -> impl Iterator<Item = &Attempt> {
    row.mistakes.iter().flat_map(|mistake| &mistake.students)
}

/// The shares of right, wrong and missing work. The text below it has the same numbers.
fn view_bar(row: &ReportRow) -> Html {
    let area = format!("0 0 {} 1", row.right + row.wrong + row.missing);
    html! {
        <svg viewBox={area} preserveAspectRatio="none" aria-hidden="true">
            <rect class="report-right" width={row.right.to_string()} height="1" />
            <rect class="report-wrong" x={row.right.to_string()} width={row.wrong.to_string()}
                height="1" />
        </svg>
    }
}
