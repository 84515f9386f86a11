//! The pictures of services.
