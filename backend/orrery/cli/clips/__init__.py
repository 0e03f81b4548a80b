"""Films the page frame by frame, for `orrery lesson export`, `make film` and the README's animation.

`clock.js` replaces the page's clocks. `camera` advances them by one frame, waits until nothing is loading, and takes a
screenshot, so the film does not depend on the machine's speed. `encoding` pipes the frames to ffmpeg. `lesson_clip`
films a lesson's steps; `frontend/src/teaching/clips` decides how long each one stays on screen.
"""
