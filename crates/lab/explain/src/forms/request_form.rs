//! The requests that clients can make, as a form shows them. The fields are those of a scenario
//! file: a write is `{ put = "x", value = 1 }`.

use faultline_kernel::NodeId;
use faultline_scenario::words::{say, say_parts, word};
use faultline_scenario::{Error, Input};
use faultline_session::Session;
use serde_json::{Map, Value};

/// A kind of request.
#[derive(Clone, PartialEq, Debug)]
pub struct RequestForm {
    /// Its name, such as `write`.
    pub name: String,
    /// What can be filled in. It begins with an example.
    pub fields: Vec<RequestField>,
    /// The request itself if it has no fields.
    whole: Value,
}

/// A field of a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestField {
    key: String,
    /// Whether the example has a number.
    is_number: bool,
    /// Whether the example has a name whose parts are separated by dots.
    is_dotted: bool,
    /// What it is, such as `variable`.
    pub label: String,
    /// What the user has written.
    pub text: String,
}

/// All kinds of requests, each with an example.
#[must_use]
pub fn all(session: &Session) -> Vec<RequestForm> {
    let examples = (session.timeline().protocol_entry().example_requests)();
    examples.into_iter().map(|example| form_for(session, example)).collect()
}

fn form_for(session: &Session, whole: Value) -> RequestForm {
    let about = session.timeline().about();
    let view = session
        .timeline()
        .protocol_entry()
        .view_request(&whole)
        .expect("the protocol writes what it reads");
    let name = about.requests[usize::from(view.kind)].id.replace('-', " ");
    let fields = whole.as_object().into_iter().flatten().map(|(key, value)| RequestField {
        key: key.clone(),
        is_number: value.is_number(),
        is_dotted: value.as_str().is_some_and(|text| text.contains('.')),
        label: word(&["request-field", key]),
        text: value.as_str().map_or_else(|| value.to_string(), str::to_owned),
    });
    RequestForm { name, fields: fields.collect(), whole }
}

/// The input in which a client asks a node for this, and what that is as a sentence.
///
/// # Errors
/// What is wrong with the fields.
pub fn fill_in(
    session: &Session,
    node: NodeId,
    form: &RequestForm,
) -> Result<(Input, String), Error> {
    let timeline = session.timeline();
    // Only the form refuses such a name: a stored run that has one must still open.
    let names = form.fields.iter().filter(|field| field.is_dotted);
    let mut names = names.map(|field| field.text.trim()).filter(|name| !name.is_empty());
    if let Some(name) = names.find(|name| name.split('.').any(str::is_empty)) {
        return Err(Error::new(say("lab-empty-name-part", &[("name", name.into())])));
    }
    let request = form.filled_in();
    let input = Input::request(node, Some(request.clone()));
    timeline.protocol_entry().decode_input(&input, timeline.nodes())?;
    let view = timeline.protocol_entry().view_request(&request)?;
    let about = timeline.about();
    let kind = &about.requests[usize::from(view.kind)];
    let mut arguments = vec![("client", "c1".into()), ("node", timeline.names().node(node))];
    let values = kind.args.iter().zip(view.args);
    arguments
        .extend(values.map(|(name, value)| (*name, timeline.names().argument(about.id, value))));
    Ok((input, say_parts(&[about.id, "request", kind.id], &arguments)))
}

impl RequestForm {
    /// The request as a scenario writes it. What is no number although there should be one is left
    /// as it is: the protocol says what is wrong. An empty field is left out.
    fn filled_in(&self) -> Value {
        if self.fields.is_empty() {
            return self.whole.clone();
        }
        let value = |field: &RequestField| {
            let text = field.text.trim();
            match text.parse::<u64>() {
                Ok(number) if field.is_number => number.into(),
                _ => Value::from(text),
            }
        };
        let given = self.fields.iter().filter(|field| !field.text.trim().is_empty());
        let fields: Map<String, Value> =
            given.map(|field| (field.key.clone(), value(field))).collect();
        fields.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_scenario::Scenario;

    fn session(protocol: &str) -> Session {
        Session::open(Scenario::plain(protocol, 1).expect("it exists")).expect("it is valid")
    }

    #[test]
    fn a_request_of_each_kind_is_offered_and_can_be_sent_as_it_is() {
        let raft = session("raft");
        let sentences = all(&raft).into_iter().map(|form| {
            let (_, sentence) = fill_in(&raft, NodeId(1), &form).expect("it is valid");
            format!("{}: {sentence}", form.name)
        });
        let sentences: Vec<String> = sentences.collect();
        assert!(sentences.contains(&"write: c1 asks n2 to write x = 1.".to_owned()));
        assert_eq!(sentences.len(), 8);
        for protocol in faultline_scenario::library().iter().map(|row| row.protocol) {
            let session = session(protocol);
            for form in all(&session) {
                assert!(fill_in(&session, NodeId(0), &form).is_ok(), "{protocol}");
            }
        }
    }

    #[test]
    fn what_is_wrong_is_said_with_the_name_of_the_field() {
        let raft = session("raft");
        let mut write = all(&raft).swap_remove(0);
        let mut refused = |field: usize, text: &str| {
            let before = std::mem::replace(&mut write.fields[field].text, text.to_owned());
            let result = fill_in(&raft, NodeId(0), &write);
            write.fields[field].text = before;
            result.expect_err("it is wrong").to_string()
        };
        assert!(refused(0, "too long").contains("put"));
        assert!(refused(1, "many").contains("value"));
        assert!(refused(1, "").contains("value"));
    }
}
