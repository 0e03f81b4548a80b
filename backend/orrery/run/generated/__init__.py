"""Makes inputs that contain generated names and addresses survive a release.

`kubectl delete pod app-7d9f8c6b5-4ctwx` names a Pod that another release calls differently. So each input is recorded
with what its generated words referred to, and a replay puts in the words that the same things have there. In the run
that recorded an input, and in each exact replay of it, nothing is replaced.

    index        the generated values of all objects, and where each object comes from
    words        finds and replaces words in the payload of an input
    references   records an input's references, and follows them in a replay: begin here
    guessing     for inputs of releases that recorded no references: an object with the same prefix and owner
    edited_text  carries a person's changes over to the text that the editor opens in the replay
"""
