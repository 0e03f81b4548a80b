<script lang="ts">
  // The orrery: a sun, two orbits, two worlds.
</script>

<svg class="rigid" viewBox="0 0 32 32" aria-hidden="true">
  <g transform="rotate(-24 16 16)">
    <ellipse class="ring" cx="16" cy="16" rx="14" ry="7" />
    <ellipse class="ring" cx="16" cy="16" rx="9" ry="4.5" />
  </g>
  <circle class="sun" cx="16" cy="16" r="3.4" />
  <circle class="blue" cx="27.6" cy="9" r="2.5" />
  <circle class="teal" cx="8.5" cy="20.6" r="2" />
</svg>

<style>
  svg {
    width: 2rem;
    height: 2rem;
  }

  .ring {
    fill: none;
    stroke: var(--brass);
    stroke-width: 1.5;
  }

  .sun {
    fill: var(--brass);
  }

  .blue {
    fill: var(--blue);
  }

  .teal {
    fill: var(--teal);
  }
</style>
