//! What the form for exam sheets has, which determines the sheets and their key.

use crate::state::typed_texts::TypedTexts;
use faultline_scenario::read_json;
use faultline_teaching::problem::Kind;

/// The name under which the form is kept for a reload. Another tab begins with a new code, so that
/// the next exam differs from the last one.
const FORM: &str = "exam";

#[derive(Clone, Default)]
pub(super) struct Order {
    pub(super) kinds: Vec<&'static Kind>,
    pub(super) title: String,
    pub(super) versions: String,
    pub(super) code: String,
}

impl Order {
    /// The form as this tab has left it.
    pub(super) fn of_tab() -> Option<Self> {
        Self::from_fields(TypedTexts::InTab.load(FORM))
    }

    pub(super) fn keep_in_tab(&self) {
        TypedTexts::InTab.keep(FORM, &self.fields());
    }

    pub(super) fn from_json(json: &str) -> Option<Self> {
        Self::from_fields(read_json(json).ok()?)
    }

    pub(super) fn to_json(&self) -> String {
        serde_json::to_string(&self.fields()).expect("texts can be written")
    }

    fn from_fields(fields: Vec<String>) -> Option<Self> {
        let [kinds, title, versions, code] = <[String; 4]>::try_from(fields).ok()?;
        Some(Self { kinds: Kind::list(&kinds).ok()?, title, versions, code })
    }

    /// Each kind is named with its version, so a later release makes the same exam of them.
    fn fields(&self) -> Vec<String> {
        let Self { kinds, title, versions, code } = self.clone();
        let names: Vec<String> = kinds.into_iter().map(Kind::name).collect();
        vec![names.join(","), title, versions, code]
    }
}
