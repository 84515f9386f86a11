//! An engine that fails in the middle of a run gives no verdict and no grade.

use super::{after_checking, assignment, check, example, graded, solution};
use faultline_foreign::Validity;
use faultline_foreign::host::{Host, Instance};
use faultline_guests::code::Checker;
use std::cell::Cell;
use std::rc::Rc;

const REASON: &str = "no memory";

struct Failing {
    engine: Rc<dyn Host>,
    instances_left: Cell<u32>,
}

impl Host for Failing {
    fn instance(&self) -> Result<Box<dyn Instance>, String> {
        self.instances_left.set(self.instances_left.get().checked_sub(1).ok_or(REASON)?);
        self.engine.instance()
    }
}

fn fail_after(instances: u32) {
    let host = Failing { engine: faultline_engine::host(), instances_left: instances.into() };
    faultline_code::set_host_of_thread(Rc::new(host));
}

#[test]
fn a_receipt_is_not_graded_wherever_the_engine_fails() {
    let (course, progress) = (example(), after_checking(&[&solution()]));
    for instances in 1..=8 {
        fail_after(instances);
        let book = graded(&course, &[&progress]);
        assert_eq!((book.grades().len(), book.engine_failure()), (0, Some(REASON)));
        assert_eq!(book.refused()[0].reason, REASON);
        assert!(!book.to_gradescope(&[]).contains("score"));
    }
}

#[test]
fn a_check_names_the_cause_and_blames_no_program() {
    let (course, program) = (example(), solution());
    fail_after(3);
    let check = check(&course, &program);
    assert_eq!((check.outcomes(), check.engine_failure()), (&[][..], Some(REASON)));
    assert!(!super::Progress::default().note_checked(assignment(&course), &check));
    fail_after(2);
    let runs = assignment(&course).runs(&program).expect("it is short");
    let mut checker = Checker::of(&runs[0]).expect("the first instance starts");
    let end = std::iter::repeat_with(|| checker.step()).find_map(Result::transpose);
    assert_eq!(end.and_then(Result::err).expect("it fails").to_string(), REASON);
    let report = checker.report().expect("it has a program");
    assert_eq!((report.validity, report.findings), (Validity::Unknown, Vec::new()));
}
