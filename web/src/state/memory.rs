//! What the parts of the page remember about one run, such as a search or a draft of a question.
//!
//! It is set aside with its run, comes back with it, and ends with it, so nothing has to be
//! cleared. A part names its entry by a type of its own, which keeps that part's code in its chunk.

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

/// At most one value of each type.
#[derive(Default)]
pub(crate) struct Memory(RefCell<Vec<Rc<dyn Any>>>);

impl Memory {
    /// The value of this type, which begins as its default.
    pub(crate) fn get<T: Default + 'static>(&self) -> Rc<T> {
        let known = self.0.borrow().iter().find(|value| value.is::<T>()).cloned();
        known.and_then(|value| value.downcast().ok()).unwrap_or_else(|| {
            let value = Rc::<T>::default();
            self.0.borrow_mut().push(value.clone());
            value
        })
    }

    /// Begins with this value in place of the default of its type, which no one has asked for yet.
    pub(crate) fn begin_with(&self, value: Rc<dyn Any>) {
        self.0.borrow_mut().push(value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::Cell;

    #[test]
    fn each_run_remembers_its_own_value_of_each_type() {
        let (one, other) = (Memory::default(), Memory::default());
        one.get::<Cell<u32>>().set(7);
        assert_eq!(one.get::<Cell<u32>>().get(), 7);
        assert_eq!(one.get::<Cell<u8>>().get(), 0);
        assert_eq!(other.get::<Cell<u32>>().get(), 0);
    }

    #[test]
    fn a_given_value_takes_the_place_of_the_default() {
        let memory = Memory::default();
        memory.begin_with(Rc::new(Cell::new(7_u32)));
        assert_eq!(memory.get::<Cell<u32>>().take(), 7);
        assert_eq!(memory.get::<Cell<u32>>().get(), 0);
    }
}
