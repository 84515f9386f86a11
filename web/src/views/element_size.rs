//! The size of an element, for which a view is laid out.

use crate::diagram::geometry::Point;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// A smaller element, or one that has not been measured yet, counts as this large.
const SIZE_MIN: Point = Point::new(200.0, 100.0);

/// The size of an element. The component is drawn again when that changes.
#[hook]
pub(crate) fn use_size(element: &NodeRef) -> Point {
    let size = use_state_eq(|| SIZE_MIN);
    let setter = size.setter();
    use_effect_with(element.clone(), move |element| {
        let observed = element.cast::<Element>().and_then(|element| {
            let measured = element.clone();
            let on_resize = Closure::<dyn FnMut()>::new(move || {
                let width = SIZE_MIN.x.max(measured.client_width() as f32);
                setter.set(Point::new(width, SIZE_MIN.y.max(measured.client_height() as f32)));
            });
            let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok()?;
            observer.observe(&element);
            Some((observer, on_resize))
        });
        move || observed.into_iter().for_each(|(observer, _on_resize)| observer.disconnect())
    });
    *size
}
