"""The container runtime.

``service`` answers CRI calls; ``machine`` starts containers, which survive a restart of containerd, and
``machine_state`` has them; ``inside`` runs programs in a container;
``streaming``, ``forwarding`` and ``console`` connect clients of ``kubectl exec``,
``port-forward`` and ``attach``; ``store`` is the data on disk; ``reports`` tells others about changes;
``image_service`` and ``pull`` fetch images; ``network`` runs the CNI plugins; ``cdi`` adds the devices that a container
claims; ``launching`` works out what a container will run.

A ``running`` container has ``contents`` (files, limits, user), a ``log`` and a ``meter`` of what it uses.
``namespaces``: what containers share; ``proc_files``, ``container_files``: what the kernel shows of them, and
``machine_files`` of the machine; ``load_averages`` counts its work; ``confinement``: their profiles,
and ``seccomp_log`` what these log.
``out_of_memory`` is the kernel's killer, ``process_list`` what ``ps`` sees, ``host_root`` the node's own files,
among them ``log_files``. ``program_faults`` crashes a program, hangs it or makes it leak.
"""
