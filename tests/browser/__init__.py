"""The tests in a real browser. As a package, they end Playwright's event loop before other tests need their own."""
