//! The courses that this browser knows: those that were opened, and those that the user is putting
//! together. Each is an entry of its own in the storage, which all tabs share.

use crate::actions::course_place::COURSES_LINK;
use crate::browser::browser_storage::local_storage;
use crate::browser::kept_work;
use faultline_scenario::{link, read_json};
use faultline_teaching::course::{AssignmentSpec, Course, Item, Mode};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::cmp::Reverse;
use std::ops::Deref;
use std::rc::Rc;

/// The version of the entries.
const FORMAT: u32 = 1;
/// How many opened courses are remembered. The oldest goes: its link or its file opens it again.
const OPENED_MAX: usize = 30;
/// What `&item=…` or `&page=…` add to an address at most, in characters.
const SUFFIX_CHARS_MAX: usize = 20;

thread_local! {
    /// The courses that this tab has opened. The latest is the last.
    static IN_TAB: RefCell<Vec<OpenCourse>> = const { RefCell::new(Vec::new()) };
}

/// A course with its links, which take long to write.
#[derive(Clone)]
pub(super) struct OpenCourse(Rc<(Course, String, String)>);

impl OpenCourse {
    /// From now on this tab finds the course by its address.
    pub(super) fn new(course: Course) -> Self {
        let link = course.link(None);
        let fits = link.len() + SUFFIX_CHARS_MAX <= link::LENGTH_MAX;
        let address = if fits { link.clone() } else { link_by_id(course.id()) };
        let open = Self(Rc::new((course, link, address)));
        IN_TAB.with_borrow_mut(|courses| {
            courses.retain(|known| known.address() != open.address());
            courses.drain(..courses.len().saturating_sub(OPENED_MAX));
            courses.push(open.clone());
        });
        open
    }

    /// The latest course of this tab with this address or with this link by its id.
    pub(super) fn in_tab(address: &str) -> Option<Self> {
        let is_named = |open: &&Self| open.address() == address || link_by_id(open.id()) == address;
        IN_TAB.with_borrow(|courses| courses.iter().rev().find(is_named).cloned())
    }

    /// The fragment that opens it in any browser.
    pub(super) fn shared_link(&self) -> &str {
        &self.0.1
    }

    /// The fragment of its overview. If the course is too long for that, it only names the course.
    pub(super) fn address(&self) -> &str {
        &self.0.2
    }

    pub(super) fn item_link(&self, index: usize) -> String {
        format!("{}&item={}", self.address(), index + 1)
    }

    /// The item before this one, or the overview.
    pub(super) fn link_before(&self, index: usize) -> String {
        index.checked_sub(1).map_or_else(|| self.address().to_owned(), |it| self.item_link(it))
    }

    pub(super) fn page_link(&self, page: &str) -> String {
        [self.address(), "&page=", page].concat()
    }
}

impl Deref for OpenCourse {
    type Target = Course;

    fn deref(&self) -> &Course {
        &self.0.0
    }
}

impl PartialEq for OpenCourse {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The fragment of a course that this browser knows.
pub(super) fn link_by_id(id: &str) -> String {
    ["course=", id].concat()
}

/// The fragment of the editor of one of the user's courses.
pub(super) fn editor_link(id: &str) -> String {
    [COURSES_LINK, "&page=edit&draft=", id].concat()
}

/// A course as it is stored. One that is being put together may lack its title and its items.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Entry {
    format: u32,
    pub(super) changed_ms: u64,
    /// The id of the course, once it is one.
    pub(super) course: Option<String>,
    pub(super) title: String,
    pub(super) summary: String,
    pub(super) items: Vec<StoredItem>,
    #[serde(default, skip_serializing_if = "Mode::is_practice")]
    pub(super) mode: Mode,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(super) id_hint: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) assignment: Option<UnfinishedAssignment>,
}

/// The assignment whose form is open in the editor.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct UnfinishedAssignment {
    /// The index of the item that it replaces.
    pub(super) place: Option<usize>,
    pub(super) spec: AssignmentSpec,
}

/// An item as it is stored.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct StoredItem {
    pub(super) link: String,
    pub(super) note: String,
}

impl StoredItem {
    pub(super) fn of(item: &Item) -> Self {
        Self { link: item.teachers_link(), note: item.note().to_owned() }
    }
}

impl Entry {
    pub(super) fn of(course: &Course) -> Self {
        Self {
            course: Some(course.id().to_owned()),
            title: course.title().to_owned(),
            summary: course.summary().to_owned(),
            items: course.items().iter().map(StoredItem::of).collect(),
            mode: course.mode(),
            id_hint: course.id_hint().to_owned(),
            ..Self::default()
        }
    }

    /// Its course, given the items that it names.
    pub(super) fn to_course(&self, items: Vec<Item>) -> Result<Course, faultline_scenario::Error> {
        let course = Course::new(&self.title, &self.summary, items)?;
        course.with_mode(self.mode).with_id_hint(&self.id_hint)
    }

    /// `None` if the text is damaged, or that of a later release.
    pub(super) fn read(text: &str) -> Option<Self> {
        read_json::<Self>(text).ok().filter(|entry| entry.format == FORMAT)
    }

    /// Its text, with the time as that of its last change.
    pub(super) fn text_now(&self) -> String {
        let now = Self { format: FORMAT, changed_ms: js_sys::Date::now() as u64, ..self.clone() };
        serde_json::to_string(&now).expect("texts and numbers can be written")
    }
}

/// The entries of one kind.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shelf {
    /// The courses that the user is putting together. None goes unless the user deletes it.
    Own,
    /// The courses that were opened or shared, by their ids.
    Opened,
}

impl Shelf {
    fn key(self, id: &str) -> String {
        let prefix = match self {
            Self::Own => "faultline-own-course-",
            Self::Opened => "faultline-opened-course-",
        };
        [prefix, id].concat()
    }

    /// An id that no tab has used.
    pub(super) fn new_id() -> String {
        kept_work::new_id()
    }

    /// The text of an entry.
    pub(super) fn text(self, id: &str) -> Option<String> {
        kept_work::read(&self.key(id))
    }

    /// The ids with their entries, the latest first. One that cannot be read is `None`.
    pub(super) fn entries(self) -> Vec<(String, Option<Entry>)> {
        let ids = kept_work::ids(&self.key("")).into_iter();
        let entries = ids.map(|id| (id.clone(), self.text(&id).and_then(|it| Entry::read(&it))));
        let mut entries: Vec<_> = entries.collect();
        entries.sort_by_key(|(_, entry)| Reverse(entry.as_ref().map_or(0, |it| it.changed_ms)));
        entries
    }

    /// The id and the entry of the course with this id.
    pub(super) fn find(self, course: &str) -> Option<(String, Entry)> {
        let mut entries = self.entries().into_iter().filter_map(|(id, entry)| Some((id, entry?)));
        entries.find(|(_, entry)| entry.course.as_deref() == Some(course))
    }

    /// Writes an entry. If the storage refuses it, this tab keeps a course of the user's own.
    pub(super) fn write(self, id: &str, text: &str) {
        let key = self.key(id);
        match self {
            Self::Own => kept_work::write(&key, text),
            Self::Opened => drop(local_storage().map(|storage| storage.set_item(&key, text))),
        }
    }

    /// Whether an entry is only in this tab.
    pub(super) fn is_unsaved(self, id: &str) -> bool {
        kept_work::is_unsaved(&self.key(id))
    }

    pub(super) fn remove(self, id: &str) {
        kept_work::remove(&self.key(id));
    }
}

/// Remembers a course, for the list of courses and for its receipts.
pub(super) fn remember(course: &Course) {
    Shelf::Opened.write(course.id(), &Entry::of(&course.for_students()).text_now());
    let readable = Shelf::Opened.entries().into_iter().filter(|(_, entry)| entry.is_some());
    readable.skip(OPENED_MAX).for_each(|(id, _)| Shelf::Opened.remove(&id));
}

/// The items of a course that another of the opened courses has too.
pub(super) fn shared_items(course: &Course) -> Vec<&Item> {
    let others = Shelf::Opened.entries().into_iter().filter(|(id, _)| id != course.id());
    let items = others.filter_map(|(_, entry)| entry).flat_map(|entry| entry.items);
    let links: Vec<String> = items.map(|item| item.link).collect();
    course.items().iter().filter(|item| links.contains(&item.link())).collect()
}
