--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: public; Type: SCHEMA; Schema: -; Owner: -
--

-- *not* creating schema, since initdb creates it


--
-- Name: SCHEMA public; Type: COMMENT; Schema: -; Owner: -
--

COMMENT ON SCHEMA public IS '';


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: alerts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.alerts (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    slo text NOT NULL,
    key text NOT NULL,
    outage text,
    starts_at bigint NOT NULL,
    ends_at bigint,
    at bigint NOT NULL,
    impact integer
);


--
-- Name: answers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.answers (
    workspace text NOT NULL,
    post text NOT NULL,
    person text NOT NULL,
    place text NOT NULL,
    option integer NOT NULL,
    correct integer NOT NULL,
    at bigint NOT NULL
);


--
-- Name: bad_news; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.bad_news (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    incident text NOT NULL,
    phases text NOT NULL,
    counts text NOT NULL,
    told_in text NOT NULL,
    thread text,
    audience text NOT NULL,
    told_by text NOT NULL,
    author text NOT NULL,
    failed bigint,
    told_at bigint NOT NULL,
    counted text
);


--
-- Name: breakdowns; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.breakdowns (
    workspace text NOT NULL,
    place text NOT NULL,
    slo text NOT NULL,
    indicator text NOT NULL,
    result text NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    at bigint NOT NULL
);


--
-- Name: calls; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.calls (
    workspace text NOT NULL,
    hash text NOT NULL,
    text text NOT NULL,
    at bigint DEFAULT 0 NOT NULL
);


--
-- Name: cards; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.cards (
    workspace text NOT NULL,
    kind text NOT NULL,
    owner text NOT NULL,
    key text NOT NULL,
    due bigint NOT NULL,
    state text NOT NULL
);


--
-- Name: changes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.changes (
    workspace text NOT NULL,
    place text NOT NULL,
    change text NOT NULL,
    person text NOT NULL,
    made_in text NOT NULL,
    act text NOT NULL,
    purpose text,
    reason text NOT NULL,
    undoes text,
    slo text,
    incident text,
    kind text NOT NULL,
    before text,
    after text,
    at bigint NOT NULL,
    nth integer NOT NULL,
    sequence integer NOT NULL,
    is_waiting integer NOT NULL,
    number integer,
    action text,
    approver text,
    is_decision integer
);


--
-- Name: claims; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.claims (
    workspace text NOT NULL,
    key text NOT NULL,
    at bigint NOT NULL
);


--
-- Name: documents; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.documents (
    workspace text NOT NULL,
    id text NOT NULL,
    place text NOT NULL,
    path text NOT NULL,
    title text NOT NULL,
    digest text NOT NULL,
    set_by text NOT NULL,
    private_to text,
    date text,
    link text,
    review text,
    incident_place text,
    incident integer,
    is_published integer NOT NULL,
    revision integer NOT NULL,
    at bigint NOT NULL,
    text text NOT NULL,
    replaced text
);


--
-- Name: forgotten_people; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.forgotten_people (
    workspace text NOT NULL,
    hash text NOT NULL,
    at bigint NOT NULL
);


--
-- Name: freezes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.freezes (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    slo text,
    person text NOT NULL,
    reason text NOT NULL,
    since bigint NOT NULL,
    until bigint,
    is_announced integer NOT NULL
);


--
-- Name: holds; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.holds (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    slo text,
    reason text NOT NULL,
    only_in text,
    link text,
    since bigint NOT NULL,
    until bigint NOT NULL,
    told_in text,
    audience text
);


--
-- Name: homes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.homes (
    workspace text NOT NULL,
    place text NOT NULL
);


--
-- Name: installations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.installations (
    workspace text NOT NULL,
    owner text,
    key_id text,
    sealed text,
    updated_at bigint NOT NULL
);


--
-- Name: leases; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.leases (
    workspace text NOT NULL,
    name text NOT NULL,
    holder text NOT NULL,
    deadline bigint NOT NULL
);


--
-- Name: lines; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.lines (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    review text NOT NULL,
    private_to text,
    shared_with text,
    kind text NOT NULL,
    text text NOT NULL,
    role text,
    owner text,
    due text,
    ticket text,
    author text,
    link text,
    reading text,
    set_by text NOT NULL,
    reminded_of text,
    happened_at bigint,
    added_at bigint NOT NULL,
    expires_at bigint,
    number integer NOT NULL,
    is_done integer NOT NULL,
    is_worded integer NOT NULL,
    is_removed integer NOT NULL,
    repeats text
);


--
-- Name: messages; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.messages (
    workspace text NOT NULL,
    place text NOT NULL,
    room text NOT NULL,
    thread text NOT NULL,
    id text NOT NULL,
    person text NOT NULL,
    text text NOT NULL,
    reply text NOT NULL,
    nth integer NOT NULL,
    is_trusted integer NOT NULL,
    at bigint NOT NULL
);


--
-- Name: missed_talk; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.missed_talk (
    workspace text NOT NULL,
    place text NOT NULL,
    reason text NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    is_for_all integer NOT NULL
);


--
-- Name: muted; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.muted (
    workspace text NOT NULL,
    place text NOT NULL
);


--
-- Name: nines_schema; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.nines_schema (
    version integer NOT NULL
);


--
-- Name: overrides; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.overrides (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    known text NOT NULL,
    person text NOT NULL,
    reason text NOT NULL,
    since bigint NOT NULL,
    until bigint NOT NULL,
    passes text
);


--
-- Name: past_readings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.past_readings (
    workspace text NOT NULL,
    place text NOT NULL,
    name text NOT NULL,
    state text NOT NULL,
    obstacle text,
    set_by text NOT NULL,
    ordered_in text NOT NULL,
    zone text NOT NULL,
    slos text NOT NULL,
    ref text,
    ordered_at bigint NOT NULL,
    asked_from bigint NOT NULL,
    starts_at bigint NOT NULL,
    hidden_until bigint NOT NULL,
    until bigint NOT NULL,
    read_until bigint NOT NULL,
    record_from bigint,
    is_told integer NOT NULL,
    messages integer NOT NULL,
    skipped integer NOT NULL,
    has_stops integer NOT NULL,
    is_due integer NOT NULL
);


--
-- Name: people; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.people (
    workspace text NOT NULL,
    person text NOT NULL,
    zone text,
    hidden integer DEFAULT 0 NOT NULL
);


--
-- Name: places; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.places (
    workspace text NOT NULL,
    place text NOT NULL,
    name text NOT NULL,
    visibility text NOT NULL,
    owed_notice text,
    checked_at bigint NOT NULL,
    missed_at bigint,
    is_for_incidents integer NOT NULL
);


--
-- Name: policies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.policies (
    workspace text NOT NULL,
    place text NOT NULL,
    text text,
    set_by text NOT NULL,
    minimum integer,
    set_in text,
    approvers text
);


--
-- Name: postmortems; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.postmortems (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    review text NOT NULL,
    private_to text,
    text text NOT NULL,
    sources text NOT NULL,
    basis text NOT NULL,
    quotes text NOT NULL,
    set_by text NOT NULL,
    written_at bigint NOT NULL,
    is_worded integer NOT NULL,
    shared_with text
);


--
-- Name: posts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.posts (
    workspace text NOT NULL,
    id text NOT NULL,
    place text NOT NULL,
    key text NOT NULL,
    state text NOT NULL,
    reason text,
    question text,
    seed text,
    due_at bigint NOT NULL,
    claimed_by text,
    claimed_at bigint,
    sending_at bigint,
    retry_at bigint,
    posted_at bigint,
    ref text,
    reveal_at bigint,
    revealed_at bigint,
    shown integer NOT NULL,
    edit_at bigint
);


--
-- Name: removals; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.removals (
    workspace text NOT NULL,
    owner text,
    at bigint NOT NULL
);


--
-- Name: reports; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reports (
    workspace text NOT NULL,
    id text NOT NULL,
    place text NOT NULL,
    person text NOT NULL,
    about text NOT NULL,
    text text NOT NULL,
    suggestion text NOT NULL,
    at bigint NOT NULL
);


--
-- Name: review_cards; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.review_cards (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    names text NOT NULL,
    room text NOT NULL,
    thread text,
    zone text NOT NULL,
    call text NOT NULL,
    ref text,
    shown text,
    revision integer NOT NULL,
    due_at bigint,
    claimed_at bigint,
    at bigint NOT NULL,
    private_to text,
    last_change text,
    is_wanted integer
);


--
-- Name: review_incidents; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.review_incidents (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    review text NOT NULL,
    slo text,
    service text,
    objective text,
    phases text NOT NULL,
    counts text NOT NULL,
    severity text,
    lead text,
    note text NOT NULL,
    told_in text NOT NULL,
    thread text,
    audience text NOT NULL,
    told_by text NOT NULL,
    author text NOT NULL,
    failed bigint,
    told_at bigint NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint,
    expires_at bigint,
    remind_at bigint,
    number integer NOT NULL,
    is_logged integer NOT NULL,
    is_removed integer NOT NULL,
    counted text,
    noted_in text,
    may_be_on text,
    postmortem_waiver text,
    joined_into text
);


--
-- Name: reviews; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reviews (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    thread text,
    zone text NOT NULL,
    link text,
    is_private integer NOT NULL
);


--
-- Name: schedules; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.schedules (
    workspace text NOT NULL,
    place text NOT NULL,
    set_by text NOT NULL,
    "time" text NOT NULL,
    zone text NOT NULL,
    days text NOT NULL,
    topics text NOT NULL,
    paused_reason text,
    paused_until bigint,
    failures integer NOT NULL,
    next_at bigint,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    paused_from bigint,
    level text DEFAULT 'mixed'::text NOT NULL,
    reveal_time text
);


--
-- Name: sharing; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sharing (
    workspace text NOT NULL,
    place text NOT NULL,
    state text,
    answers_guests integer NOT NULL
);


--
-- Name: slos; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.slos (
    workspace text NOT NULL,
    place text NOT NULL,
    key text NOT NULL,
    name text NOT NULL,
    target text NOT NULL,
    "window" text NOT NULL,
    zone text NOT NULL,
    shared integer NOT NULL,
    set_by text NOT NULL,
    since bigint NOT NULL,
    removed integer NOT NULL,
    revision integer NOT NULL,
    history text NOT NULL,
    indicator text,
    traffic text,
    former_keys text,
    scheduled text,
    schedule text,
    id text DEFAULT ''::text NOT NULL,
    service text
);


--
-- Name: terms; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.terms (
    workspace text NOT NULL,
    key text NOT NULL,
    title text NOT NULL,
    text text NOT NULL,
    set_by text NOT NULL,
    at bigint NOT NULL
);


--
-- Name: threads; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.threads (
    workspace text NOT NULL,
    place text NOT NULL,
    thread text NOT NULL,
    question text NOT NULL,
    at bigint NOT NULL
);


--
-- Name: tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.tokens (
    workspace text NOT NULL,
    hash text NOT NULL,
    place text NOT NULL,
    person text NOT NULL,
    at bigint NOT NULL,
    scope text,
    ignored_for text,
    ignored_name text,
    ignored_at bigint
);


--
-- Name: trackers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trackers (
    workspace text NOT NULL,
    place text NOT NULL,
    address text NOT NULL,
    set_by text NOT NULL
);


--
-- Name: unchecked_threads; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.unchecked_threads (
    workspace text NOT NULL,
    place text NOT NULL,
    thread text NOT NULL
);


--
-- Name: uploads; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.uploads (
    workspace text NOT NULL,
    place text NOT NULL,
    id text NOT NULL,
    at bigint NOT NULL,
    text text NOT NULL
);


--
-- Name: watch_cursors; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.watch_cursors (
    workspace text NOT NULL,
    place text NOT NULL,
    thread text NOT NULL,
    about text,
    read_until bigint NOT NULL,
    last_at bigint NOT NULL,
    unread_since bigint,
    noted_at bigint,
    unfetched_since bigint,
    unread_from bigint,
    edited_from bigint,
    revision integer NOT NULL
);


--
-- Name: watch_stops; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.watch_stops (
    workspace text NOT NULL,
    place text NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint
);


--
-- Name: watches; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.watches (
    workspace text NOT NULL,
    place text NOT NULL,
    name text NOT NULL,
    state text NOT NULL,
    set_by text NOT NULL,
    ordered_in text NOT NULL,
    zone text NOT NULL,
    pattern text,
    ordered_at bigint NOT NULL,
    since bigint NOT NULL,
    swept_at bigint NOT NULL,
    is_for_all integer NOT NULL
);


--
-- Name: weekly_posts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.weekly_posts (
    workspace text NOT NULL,
    place text NOT NULL,
    kind text NOT NULL,
    day text NOT NULL,
    "time" text NOT NULL,
    zone text NOT NULL,
    set_by text NOT NULL,
    next_at bigint,
    sent_at bigint NOT NULL,
    covered_until bigint NOT NULL,
    reason text,
    failures integer NOT NULL
);


--
-- Data for Name: alerts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.alerts VALUES ('slack:T1', 'C90', 'FuZY6S7OPcTKorEBHQexje', 'afbaacb280', 'ypeBEsobvcr6wjGzmiPcTa', 'IzN7Piv1ZymN', 1795616125000, NULL, 1795616125000, 3000);
INSERT INTO public.alerts VALUES ('slack:T1', 'C90', 'dH_hlGowcfTaAk724tUazO', 'afbaacb280', 'ypeBEsobvcr6wjGzmiPcTa', NULL, 1795616425000, 1795616425000, 1795616425000, NULL);
INSERT INTO public.alerts VALUES ('discord:1001', '3090', 'UNvelhQkqJVV3260Ngb_iF', 'ce74098f42', 'ypeBEsobvcr6wjGzmiPcTa', '_5Xz60YNw3KQ', 1795617035000, NULL, 1795617035000, 3000);
INSERT INTO public.alerts VALUES ('discord:1001', '3090', 'kTnsPKEL_XaZ2w0-JENYPo', 'ce74098f42', 'ypeBEsobvcr6wjGzmiPcTa', NULL, 1795617335000, 1795617335000, 1795617335000, NULL);


--
-- Data for Name: answers; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.answers VALUES ('discord:1001', 'qPv9-Af4XkpiJ-i5BIVm9x', '2001', '3001', 0, 0, 1795424400000);
INSERT INTO public.answers VALUES ('discord:1001', 'qPv9-Af4XkpiJ-i5BIVm9x', '2002', '3001', 1, 0, 1795424400000);
INSERT INTO public.answers VALUES ('discord:1001', 'qPv9-Af4XkpiJ-i5BIVm9x', '2003', '3001', 2, 0, 1795424400000);
INSERT INTO public.answers VALUES ('discord:1001', 'qPv9-Af4XkpiJ-i5BIVm9x', '2004', '3001', 3, 1, 1795424400000);
INSERT INTO public.answers VALUES ('discord:1001', 'zVNhO1M5hJU-4tIFKXBU1M', '2001', '3001', 0, 0, 1795507320000);
INSERT INTO public.answers VALUES ('slack:T1', 'ISvTe7xmeSN5k64UwfLOI2', 'O''Brien "Zoë" 🦊', 'C1', 2, 1, 1795507420000);
INSERT INTO public.answers VALUES ('slack:T1', 'ISvTe7xmeSN5k64UwfLOI2', 'U1', 'C1', 0, 0, 1795507420000);
INSERT INTO public.answers VALUES ('slack:T1', 'ISvTe7xmeSN5k64UwfLOI2', 'U2', 'C1', 1, 0, 1795507420000);
INSERT INTO public.answers VALUES ('slack:T1', 'ISvTe7xmeSN5k64UwfLOI2', 'U4', 'C1', 3, 0, 1795507435000);
INSERT INTO public.answers VALUES ('slack:T1', 'JNStAb7q6ErVfh-UDgdIKI', 'O''Brien "Zoë" 🦊', 'C1', 0, 1, 1795507260000);
INSERT INTO public.answers VALUES ('slack:T1', 'JNStAb7q6ErVfh-UDgdIKI', 'U1', 'C1', 1, 0, 1795507260000);
INSERT INTO public.answers VALUES ('slack:T1', 'JNStAb7q6ErVfh-UDgdIKI', 'U2', 'C1', 0, 1, 1795507260000);
INSERT INTO public.answers VALUES ('slack:T1', 'JNStAb7q6ErVfh-UDgdIKI', 'U4', 'C1', 2, 0, 1795507320000);
INSERT INTO public.answers VALUES ('slack:T1', 'dkPs28FA4uMA5GAz4NpF4C', 'O''Brien "Zoë" 🦊', 'C1', 2, 1, 1795421520000);
INSERT INTO public.answers VALUES ('slack:T1', 'dkPs28FA4uMA5GAz4NpF4C', 'U1', 'C1', 0, 0, 1795421400000);
INSERT INTO public.answers VALUES ('slack:T1', 'dkPs28FA4uMA5GAz4NpF4C', 'U2', 'C1', 1, 0, 1795421460000);
INSERT INTO public.answers VALUES ('slack:T1', 'dkPs28FA4uMA5GAz4NpF4C', 'U4', 'C1', 3, 0, 1795421580000);


--
-- Data for Name: bad_news; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.bad_news VALUES ('discord:1001', '3060', 'old.gZ-mzSFEou-7', 'old.rmctmIDSgiqe', '[{"kind":"timed","start":1795507200000,"end":1795511400000,"ending":"known","share":{"value":"1/1"}}]', 'yes', '3061', '462', 'public', 'member', '', NULL, 1795532400000, NULL);
INSERT INTO public.bad_news VALUES ('slack:T1', 'C60', 'old.kP7I_xCpTdaI', 'old.EAJI9UZGmoDb', '[{"kind":"timed","start":1795507200000,"end":1795511400000,"ending":"known","share":{"value":"1/1"}}]', 'yes', 'C61', '462', 'public', 'member', '', NULL, 1795532400000, NULL);
INSERT INTO public.bad_news VALUES ('slack:T1', 'C701', 'CEqBMRwGbGvn', 'MH1pYH-fb2t1', '[{"kind":"timed","start":1795597200000,"end":1795598700000,"ending":"known","share":{"value":"1/1"}}]', 'yes', 'C701', '472', 'public', 'member', 'U1', NULL, 1795608030000, NULL);
INSERT INTO public.bad_news VALUES ('discord:1001', '30701', '3ktNCqUAeOPg', 'q4T1MtWgaa-E', '[{"kind":"timed","start":1795597200000,"end":1795598700000,"ending":"known","share":{"value":"1/1"}}]', 'yes', '30701', '472', 'public', 'member', '2001', NULL, 1795608030000, NULL);
INSERT INTO public.bad_news VALUES ('slack:T1', 'C80', '0ftQ2lxypNBP', 'QU3sSyW0hheT', '[{"kind":"timed","start":1795404600000,"end":1795405200000,"ending":"known","share":{"value":"1/1"}}]', 'yes', 'C80', '481', 'place', 'member', 'U1', NULL, 1795608005000, NULL);
INSERT INTO public.bad_news VALUES ('discord:1001', '3080', 'rXp8ZTktZQOD', '7t65LKX3yDdu', '[{"kind":"timed","start":1795377600000,"end":1795378200000,"ending":"known","share":{"value":"1/1"}}]', 'yes', '3080', '481', 'place', 'member', '2001', NULL, 1795608010000, NULL);


--
-- Data for Name: breakdowns; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.breakdowns VALUES ('discord:1001', '3009', 'cafe', '{"kind":"errors","selector":"failed_total","total":"requests_total"}', '{"from":1781791200000,"to":1781793000000,"bad":600,"total":6000,"finding":{"kind":"slice","slice":{"pod":["a"]},"bad":600,"total":1000},"labels":[],"changes":[],"trafficRatio":1,"gapMs":0,"isLatency":false}', 1781791200000, 1781793000000, 1781798400000);
INSERT INTO public.breakdowns VALUES ('slack:T1', 'C9', 'cafe', '{"kind":"errors","selector":"failed_total","total":"requests_total"}', '{"from":1781791200000,"to":1781793000000,"bad":600,"total":6000,"finding":{"kind":"slice","slice":{"pod":["a"]},"bad":600,"total":1000},"labels":[],"changes":[],"trafficRatio":1,"gapMs":0,"isLatency":false}', 1781791200000, 1781793000000, 1781798400000);
INSERT INTO public.breakdowns VALUES ('slack:T3', 'C1', 'search', '{"kind":"errors","selector":"failed_total","total":"requests_total"}', '{"from":1781791200000,"to":1781793000000,"bad":600,"total":6000,"finding":{"kind":"slice","slice":{"pod":["a"]},"bad":600,"total":1000},"labels":[],"changes":[],"trafficRatio":1,"gapMs":0,"isLatency":false}', 1781791200000, 1781793000000, 1781798400000);


--
-- Data for Name: calls; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.calls VALUES ('slack:T1', 'PVIoc8-ASTOtHlAd1LP6gS', '1:quiz.answer?question=made/burn-rate/1hk9sw1&seed=1hk9sw1&choice=A&topics=availability,+service-levels,+reliability', 1795507440000);
INSERT INTO public.calls VALUES ('slack:T1', 'aIDy-10Oa54b1WOcRyDBTY', '1:quiz.answer?question=made/burn-rate/1hk9sw1&seed=1hk9sw1&choice=B&topics=availability,+service-levels,+reliability', 1795507440000);
INSERT INTO public.calls VALUES ('slack:T1', 'bitwBZCgIx27Rw1-iyZIYM', '1:quiz.answer?question=made/burn-rate/1hk9sw1&seed=1hk9sw1&choice=C&topics=availability,+service-levels,+reliability', 1795507440000);
INSERT INTO public.calls VALUES ('slack:T1', '2RFjChUw7vKVXgfQ2QSfpK', '1:quiz.answer?question=made/burn-rate/1hk9sw1&seed=1hk9sw1&choice=D&topics=availability,+service-levels,+reliability', 1795507440000);
INSERT INTO public.calls VALUES ('discord:1001', '5fn1C7UqURJxq5-u8vMtos', '1:quiz.answer?question=made/repair-availability/e86tvz&seed=e86tvz&choice=A&topics=availability,+service-levels,+reliability', 1795507440000);
INSERT INTO public.calls VALUES ('discord:1001', 'GJbBancANDlrYOTLt6Cxmt', '1:quiz.answer?question=made/repair-availability/e86tvz&seed=e86tvz&choice=B&topics=availability,+service-levels,+reliability', 1795507440000);
INSERT INTO public.calls VALUES ('discord:1001', '5HNUekI5FzWJtcvfyXbm-V', '1:quiz.answer?question=made/repair-availability/e86tvz&seed=e86tvz&choice=C&topics=availability,+service-levels,+reliability', 1795507440000);
INSERT INTO public.calls VALUES ('discord:1001', 'bvKAtSMy5MsAYdDCzGGRL6', '1:quiz.answer?question=made/repair-availability/e86tvz&seed=e86tvz&choice=D&topics=availability,+service-levels,+reliability', 1795507440000);
INSERT INTO public.calls VALUES ('slack:T1', 'S-Rom0nxrzzg9ipdNK49Tn', '1:calc.percentiles?samples=12ms%0a15ms%0a18ms%0a20ms%0a22ms%0a25ms%0a28ms%0a30ms%0a33ms%0a35ms%0a40ms%0a42ms%0a45ms%0a50ms%0a55ms%0a60ms%0a70ms%0a80ms%0a95ms%0a120ms%0a180ms%0a250ms%0a400ms%0a900ms', 1795507500000);
INSERT INTO public.calls VALUES ('slack:T1', 'qvAouGgu0UJNpDWYRu8Lz0', '1:calc.states?moves=entwürfe+>+geprüft+>+bezahlt+>+geliefert;+bezahlt+>+erstattet;+geprüft+>+abgelehnt;+entwürfe+>+gelöscht;+geliefert+>+zurückgeschickt+>+erstattet', 1795507500000);
INSERT INTO public.calls VALUES ('discord:1001', '0P4fgmvSRH4H9ReaBsvPKS', '1:budget.left?window=28d@20261124T080500Z&target=99.9&outages=20261124T0102Z/2820s;20261124T0210Z/600s;20261124T0300Z/300s;20261124T0400Z/300s;20261124T0500Z/300s;20261124T0600Z/300s', 1795507500000);
INSERT INTO public.calls VALUES ('discord:1001', 'yUEPuf1RbHnBJtcQSgUQa1', '1:budget.left?window=30d@20261124T080500Z&target=99.9&outages=20261124T0102Z/2820s;20261124T0210Z/600s;20261124T0300Z/300s;20261124T0400Z/300s;20261124T0500Z/300s;20261124T0600Z/300s', 1795507500000);
INSERT INTO public.calls VALUES ('discord:1001', 'fqvOa7_GNsRni_i4nGlDtK', '1:budget.left?window=2026-11@Pacific/Auckland&target=99.9&outages=20261124T0102Z/2820s;20261124T0210Z/600s;20261124T0300Z/300s;20261124T0400Z/300s;20261124T0500Z/300s;20261124T0600Z/300s', 1795507500000);
INSERT INTO public.calls VALUES ('slack:T1', 'vnJ2PFk7Bw53mPv9TTLopa', '1:slo.undo-lines?review=k_mPS_e-Dl&unlogged=1.2&at=1795532400&incident=1&revision=1&name=orders&held={"incidents":[],"slo":"orders","left":{"incidents":[1],"slo":"orders"}}', 1795532400000);
INSERT INTO public.calls VALUES ('discord:1001', 'vnJ2PFk7Bw53mPv9TTLopa', '1:slo.undo-lines?review=k_mPS_e-Dl&unlogged=1.2&at=1795532400&incident=1&revision=1&name=orders&held={"incidents":[],"slo":"orders","left":{"incidents":[1],"slo":"orders"}}', 1795532400000);


--
-- Data for Name: cards; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.cards VALUES ('discord:1001', 'person', '2001', 'network-partitions/what-rules-out-two-primaries', 1795593720000, '{"due":1795593720000,"reviewed":1795507320000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('discord:1001', 'person', '2001', 'state-machines/turned-away-by-a-failed-saga', 1795510800000, '{"due":1795510800000,"reviewed":1795424400000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('discord:1001', 'person', '2002', 'made/repair-availability', 1795593841000, '{"due":1795593841000,"reviewed":1795507441000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('discord:1001', 'person', '2002', 'reliability/million-hours', 1795593843000, '{"due":1795593843000,"reviewed":1795507443000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('discord:1001', 'person', '2002', 'state-machines/turned-away-by-a-failed-saga', 1795510800000, '{"due":1795510800000,"reviewed":1795424400000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('discord:1001', 'person', '2003', 'state-machines/turned-away-by-a-failed-saga', 1795510800000, '{"due":1795510800000,"reviewed":1795424400000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('discord:1001', 'person', '2004', 'state-machines/turned-away-by-a-failed-saga', 1795683600000, '{"due":1795683600000,"reviewed":1795424400000,"stability":2.3065,"difficulty":2.11810397,"scheduled":3,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('discord:1001', 'place', '3001', 'state-machines', 1795584660000, '{"due":1795584660000,"reviewed":1795498260000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'O''Brien "Zoë" 🦊', 'durability/synchronous-yet-stale', 1795680720000, '{"due":1795680720000,"reviewed":1795421520000,"stability":2.3065,"difficulty":2.11810397,"scheduled":3,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'O''Brien "Zoë" 🦊', 'made/littles-law', 1795766620000, '{"due":1795766620000,"reviewed":1795507420000,"stability":2.3065,"difficulty":2.11810397,"scheduled":3,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'O''Brien "Zoë" 🦊', 'scalability/sigterm-is-not-silence', 1795766460000, '{"due":1795766460000,"reviewed":1795507260000,"stability":2.3065,"difficulty":2.11810397,"scheduled":3,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U1', 'durability/synchronous-yet-stale', 1795507800000, '{"due":1795507800000,"reviewed":1795421400000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U1', 'made/burn-rate', 1795766641000, '{"due":1795766641000,"reviewed":1795507441000,"stability":2.3065,"difficulty":2.11810397,"scheduled":3,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U1', 'made/littles-law', 1795593820000, '{"due":1795593820000,"reviewed":1795507420000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U1', 'performance-metrics/wider-is-not-shorter', 1795593843000, '{"due":1795593843000,"reviewed":1795507443000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U1', 'scalability/sigterm-is-not-silence', 1795593660000, '{"due":1795593660000,"reviewed":1795507260000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U2', 'durability/synchronous-yet-stale', 1795507860000, '{"due":1795507860000,"reviewed":1795421460000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U2', 'made/littles-law', 1795593820000, '{"due":1795593820000,"reviewed":1795507420000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U2', 'scalability/sigterm-is-not-silence', 1795766460000, '{"due":1795766460000,"reviewed":1795507260000,"stability":2.3065,"difficulty":2.11810397,"scheduled":3,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U4', 'durability/synchronous-yet-stale', 1795507980000, '{"due":1795507980000,"reviewed":1795421580000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U4', 'made/littles-law', 1795593835000, '{"due":1795593835000,"reviewed":1795507435000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'person', 'U4', 'scalability/sigterm-is-not-silence', 1795593720000, '{"due":1795593720000,"reviewed":1795507320000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'place', 'C1', 'durability', 1795593601000, '{"due":1795593601000,"reviewed":1795507201000,"stability":0.212,"difficulty":6.4133,"scheduled":1,"reps":1,"lapses":0,"state":2}');
INSERT INTO public.cards VALUES ('slack:T1', 'place', 'C1', 'scalability', 1795680230000, '{"due":1795680230000,"reviewed":1795507430000,"stability":1.2931,"difficulty":5.11217071,"scheduled":2,"reps":1,"lapses":0,"state":2}');


--
-- Data for Name: changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.changes VALUES ('discord:1001', '3009', 'old._KZPogGnuSyg', '2001', '3009', 'exclude', NULL, 'planned', NULL, 'cafe', 'old.qoWWdCjBp3m4', 'incident', '{"workspace":"discord:1001","place":"3009","id":"old.qoWWdCjBp3m4","review":"old.7GQ7p_a4TLYb","number":1,"slo":"checkout","service":null,"objective":null,"phases":[{"kind":"untimed","day":1795507500000,"length":null,"share":{"value":"1/1"}}],"failed":null,"counts":"yes","startsAt":1795507500000,"endsAt":1795507500000,"toldIn":"3009","thread":null,"audience":"place","toldBy":"member","author":"2001","toldAt":1795507500000,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null}', '{"workspace":"discord:1001","place":"3009","id":"old.qoWWdCjBp3m4","review":"old.7GQ7p_a4TLYb","number":1,"slo":"checkout","service":null,"objective":null,"phases":[{"kind":"untimed","day":1795507500000,"length":null,"share":{"value":"1/1"}}],"failed":null,"counts":"excluded","startsAt":1795507500000,"endsAt":1795507500000,"toldIn":"3009","thread":null,"audience":"place","toldBy":"member","author":"2001","toldAt":1795507500000,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null}', 1795507500000, 1, 1, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C9', 'old.A4GfX9Pu89dM', 'U1', 'C9', 'exclude', NULL, 'planned', NULL, 'cafe', 'old.dfy2gUfVcd6-', 'incident', '{"workspace":"slack:T1","place":"C9","id":"old.dfy2gUfVcd6-","review":"old.uI10Fe6SHRcb","number":1,"slo":"checkout","service":null,"objective":null,"phases":[{"kind":"untimed","day":1795507500000,"length":null,"share":{"value":"1/1"}}],"failed":null,"counts":"yes","startsAt":1795507500000,"endsAt":1795507500000,"toldIn":"C9","thread":null,"audience":"place","toldBy":"member","author":"U1","toldAt":1795507500000,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null}', '{"workspace":"slack:T1","place":"C9","id":"old.dfy2gUfVcd6-","review":"old.uI10Fe6SHRcb","number":1,"slo":"checkout","service":null,"objective":null,"phases":[{"kind":"untimed","day":1795507500000,"length":null,"share":{"value":"1/1"}}],"failed":null,"counts":"excluded","startsAt":1795507500000,"endsAt":1795507500000,"toldIn":"C9","thread":null,"audience":"place","toldBy":"member","author":"U1","toldAt":1795507500000,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null}', 1795507500000, 1, 1, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C70', 'zT1OtIX9aV9H', 'U1', 'C70', 'set', NULL, '', NULL, '327fbcafc9', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C70","id":"327fbcafc9","key":"tickets","name":"tickets","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608003000}', 1795608003000, 0, 2, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C70', '2Ps7X1WhyFKb', 'U1', 'C70', 'log', NULL, '', NULL, '327fbcafc9', 'sJtQ88RsSJ9W', 'incident', NULL, '{"workspace":"slack:T1","place":"C70","id":"sJtQ88RsSJ9W","number":1,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795593600000,"endsAt":1795596600000,"phases":[{"kind":"timed","start":1795593600000,"end":1795596600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C70","thread":"470","audience":"public","toldBy":"member","author":"U1","toldAt":1795608006000,"review":"MxDGD9fxExJx","slo":"327fbcafc9"}', 1795608006000, 0, 3, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C70', '2Ps7X1WhyFKb', 'U1', 'C70', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C70","id":"MxDGD9fxExJx","thread":"470","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608006000, 1, 3, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C70', 'hrfOzgLxvyVj', 'U1', 'C70', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"slack:T1","place":"C70","id":"RE6jJVGYjf5p","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"U1","addedAt":1795608009000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"cause","text":"the walrus queue jammed after a migration","review":"MxDGD9fxExJx"}', 1795608009000, 0, 4, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C70', '47VR4osucuvw', 'U1', 'C70', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"slack:T1","place":"C70","id":"tZ0L_cEyJgJn","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":"Dana","due":"2026-11-27","ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"U1","addedAt":1795608012000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"action","text":"add a queue alert","review":"MxDGD9fxExJx"}', 1795608012000, 0, 5, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C70', 'oipfpkiCikQ4', 'U1', 'C70', 'progress', NULL, '', NULL, NULL, NULL, 'line', '{"workspace":"slack:T1","place":"C70","id":"tZ0L_cEyJgJn","review":"MxDGD9fxExJx","privateTo":null,"sharedWith":null,"kind":"action","text":"add a queue alert","role":null,"owner":"Dana","due":"2026-11-27","ticket":null,"author":null,"link":null,"reading":null,"setBy":"U1","remindedOf":null,"happenedAt":null,"addedAt":1795608012000,"expiresAt":null,"number":1,"isDone":false,"isWorded":false,"isRemoved":false}', '{"workspace":"slack:T1","place":"C70","id":"tZ0L_cEyJgJn","review":"MxDGD9fxExJx","privateTo":null,"sharedWith":null,"kind":"action","text":"add a queue alert","role":null,"owner":"Dana","due":"2026-12-04","ticket":null,"author":null,"link":null,"reading":null,"setBy":"U1","remindedOf":null,"happenedAt":null,"addedAt":1795608012000,"expiresAt":null,"number":1,"isDone":false,"isWorded":false,"isRemoved":false}', 1795608015000, 0, 6, 0, NULL, 'tZ0L_cEyJgJn', NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C70', 'WEWwJ1GOcg4Y', 'U1', 'C70', 'postmortem', NULL, '', NULL, NULL, NULL, 'postmortem', NULL, '{"workspace":"slack:T1","place":"C70","id":"q2MC9p9BFJ-_","review":"MxDGD9fxExJx","privateTo":null,"text":"# The walrus queue jammed\n\n## Summary\n\nA migration locked the table, and the walrus queue jammed behind it.\n\n## Lessons\n\nRehearse migrations on a copy.\n","isWorded":false,"sources":{"lines":[],"slos":[],"documents":[],"hasSeries":false},"basis":{"sJtQ88RsSJ9W":["#1","24ELyl"],"RE6jJVGYjf5p":["Cause 1","troFUx"],"tZ0L_cEyJgJn":["Action 1","q3_fM6"]},"quotes":{"RE6jJVGYjf5p":["No2B-pcb","br5X9LjN"]},"setBy":"U1","writtenAt":1795608018000}', 1795608018000, 0, 7, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C70', 'doTxcBL4UtWM', 'U1', 'C70', 'override', NULL, 'shipping the fix', NULL, '327fbcafc9', NULL, 'override', NULL, '{"workspace":"slack:T1","place":"C70","id":"327fbcafc9","since":1795608021000,"until":1795615221000,"known":[{"incident":"sJtQ88RsSJ9W","from":1795593600000,"to":1795596600000,"length":3000000,"share":"1/1","failed":null,"isTimed":true}],"person":"U1","reason":"shipping the fix"}', 1795608021000, 0, 8, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C701', 'KOeyEUBBiUp8', 'U1', 'C701', 'set', NULL, '', NULL, '4823a8704f', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C701","id":"4823a8704f","key":"mail","name":"mail","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608024000}', 1795608024000, 0, 9, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C701', 'aY190aoW3l_l', 'U1', 'C701', 'log', NULL, '', NULL, '4823a8704f', 'MH1pYH-fb2t1', 'incident', NULL, '{"workspace":"slack:T1","place":"C701","id":"MH1pYH-fb2t1","number":1,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795597200000,"endsAt":1795597800000,"phases":[{"kind":"timed","start":1795597200000,"end":1795597800000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C701","thread":"472","audience":"public","toldBy":"member","author":"U1","toldAt":1795608027000,"review":"DlXkd2WLQQXk","slo":"4823a8704f"}', 1795608027000, 0, 10, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C701', 'aY190aoW3l_l', 'U1', 'C701', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C701","id":"DlXkd2WLQQXk","thread":"472","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608027000, 1, 10, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C701', 'kNj8nMxjus2f', 'U1', 'C701', 'suggest', NULL, '', NULL, NULL, 'MH1pYH-fb2t1', 'news', NULL, '{"workspace":"slack:T1","place":"C701","id":"CEqBMRwGbGvn","incident":"MH1pYH-fb2t1","phases":[{"kind":"timed","start":1795597200000,"end":1795598700000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C701","thread":"472","audience":"public","toldBy":"member","author":"U1","toldAt":1795608030000}', 1795608030000, 0, 11, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C702', 'suS21fz2pPEa', 'U1', 'C702', 'set', NULL, '', NULL, '38926e2f2c', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C702","id":"38926e2f2c","key":"maps","name":"maps","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608033000}', 1795608033000, 0, 12, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C702', 'tsqPFT4UefHm', 'U1', 'C702', 'log', NULL, '', NULL, '38926e2f2c', 'z2HQZtpcW9ed', 'incident', NULL, '{"workspace":"slack:T1","place":"C702","id":"z2HQZtpcW9ed","number":1,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795568400000,"endsAt":1795569000000,"phases":[{"kind":"timed","start":1795568400000,"end":1795569000000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C702","thread":"473","audience":"public","toldBy":"member","author":"U1","toldAt":1795608036000,"review":"17i4r-5N0tzs","slo":"38926e2f2c"}', 1795608036000, 0, 13, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C702', 'tsqPFT4UefHm', 'U1', 'C702', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C702","id":"17i4r-5N0tzs","thread":"473","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608036000, 1, 13, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C702', 'SzpQxDYY26jX', 'U1', 'C702', 'hold', NULL, '', NULL, '38926e2f2c', NULL, 'hold', NULL, '{"workspace":"slack:T1","place":"C702","id":"8aFm_o_xL9XF","slo":"38926e2f2c","reason":"trouble","onlyIn":null,"link":null,"since":1795608039000,"until":1795611639000,"toldIn":null}', 1795608039000, -1, 14, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3070', 'ZIfddMjKzn06', '2001', '3070', 'set', NULL, '', NULL, '7917cb57cd', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"3070","id":"7917cb57cd","key":"tickets","name":"tickets","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608003000}', 1795608003000, 0, 2, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3070', 'ijkAR0GX4lrW', '2001', '3070', 'log', NULL, '', NULL, '7917cb57cd', 'pVdaF8AVqUey', 'incident', NULL, '{"workspace":"discord:1001","place":"3070","id":"pVdaF8AVqUey","number":1,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795593600000,"endsAt":1795596600000,"phases":[{"kind":"timed","start":1795593600000,"end":1795596600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"3070","thread":"470","audience":"public","toldBy":"member","author":"2001","toldAt":1795608006000,"review":"N5Bz9gxpPVxQ","slo":"7917cb57cd"}', 1795608006000, 0, 3, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3070', 'ijkAR0GX4lrW', '2001', '3070', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3070","id":"N5Bz9gxpPVxQ","thread":"470","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608006000, 1, 3, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3070', 'N5C7o-m_vFxn', '2001', '3070', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"discord:1001","place":"3070","id":"MmJtyakLOlvj","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"2001","addedAt":1795608009000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"cause","text":"the walrus queue jammed after a migration","review":"N5Bz9gxpPVxQ"}', 1795608009000, 0, 4, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3070', 'oLiFnVqT5crV', '2001', '3070', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"discord:1001","place":"3070","id":"SFxPL27WRicw","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":"Dana","due":"2026-11-27","ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"2001","addedAt":1795608012000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"action","text":"add a queue alert","review":"N5Bz9gxpPVxQ"}', 1795608012000, 0, 5, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3070', '_zI4TOwfevCp', '2001', '3070', 'progress', NULL, '', NULL, NULL, NULL, 'line', '{"workspace":"discord:1001","place":"3070","id":"SFxPL27WRicw","review":"N5Bz9gxpPVxQ","privateTo":null,"sharedWith":null,"kind":"action","text":"add a queue alert","role":null,"owner":"Dana","due":"2026-11-27","ticket":null,"author":null,"link":null,"reading":null,"setBy":"2001","remindedOf":null,"happenedAt":null,"addedAt":1795608012000,"expiresAt":null,"number":1,"isDone":false,"isWorded":false,"isRemoved":false}', '{"workspace":"discord:1001","place":"3070","id":"SFxPL27WRicw","review":"N5Bz9gxpPVxQ","privateTo":null,"sharedWith":null,"kind":"action","text":"add a queue alert","role":null,"owner":"Dana","due":"2026-12-04","ticket":null,"author":null,"link":null,"reading":null,"setBy":"2001","remindedOf":null,"happenedAt":null,"addedAt":1795608012000,"expiresAt":null,"number":1,"isDone":false,"isWorded":false,"isRemoved":false}', 1795608015000, 0, 6, 0, NULL, 'SFxPL27WRicw', NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3070', 'AQOMC-1oKaQ4', '2001', '3070', 'postmortem', NULL, '', NULL, NULL, NULL, 'postmortem', NULL, '{"workspace":"discord:1001","place":"3070","id":"tFCPspnk71cD","review":"N5Bz9gxpPVxQ","privateTo":null,"text":"# The walrus queue jammed\n\n## Summary\n\nA migration locked the table, and the walrus queue jammed behind it.\n\n## Lessons\n\nRehearse migrations on a copy.\n","isWorded":false,"sources":{"lines":[],"slos":[],"documents":[],"hasSeries":false},"basis":{"pVdaF8AVqUey":["#1","69lHUt"],"MmJtyakLOlvj":["Cause 1","troFUx"],"SFxPL27WRicw":["Action 1","q3_fM6"]},"quotes":{"MmJtyakLOlvj":["No2B-pcb","br5X9LjN"]},"setBy":"2001","writtenAt":1795608018000}', 1795608018000, 0, 7, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3070', 'wlOeLPbaWVyJ', '2001', '3070', 'override', NULL, 'shipping the fix', NULL, '7917cb57cd', NULL, 'override', NULL, '{"workspace":"discord:1001","place":"3070","id":"7917cb57cd","since":1795608021000,"until":1795615221000,"known":[{"incident":"pVdaF8AVqUey","from":1795593600000,"to":1795596600000,"length":3000000,"share":"1/1","failed":null,"isTimed":true}],"person":"2001","reason":"shipping the fix"}', 1795608021000, 0, 8, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30701', 'FbLn2_Ua78mc', '2001', '30701', 'set', NULL, '', NULL, '94fcbcf19e', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"30701","id":"94fcbcf19e","key":"mail","name":"mail","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608024000}', 1795608024000, 0, 9, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30701', 'dOC--cqNimFY', '2001', '30701', 'log', NULL, '', NULL, '94fcbcf19e', 'q4T1MtWgaa-E', 'incident', NULL, '{"workspace":"discord:1001","place":"30701","id":"q4T1MtWgaa-E","number":1,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795597200000,"endsAt":1795597800000,"phases":[{"kind":"timed","start":1795597200000,"end":1795597800000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"30701","thread":"472","audience":"public","toldBy":"member","author":"2001","toldAt":1795608027000,"review":"-oaMsEcNWKmg","slo":"94fcbcf19e"}', 1795608027000, 0, 10, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30701', 'dOC--cqNimFY', '2001', '30701', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"30701","id":"-oaMsEcNWKmg","thread":"472","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608027000, 1, 10, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30701', 'w1ariCCqmt1y', '2001', '30701', 'suggest', NULL, '', NULL, NULL, 'q4T1MtWgaa-E', 'news', NULL, '{"workspace":"discord:1001","place":"30701","id":"3ktNCqUAeOPg","incident":"q4T1MtWgaa-E","phases":[{"kind":"timed","start":1795597200000,"end":1795598700000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"30701","thread":"472","audience":"public","toldBy":"member","author":"2001","toldAt":1795608030000}', 1795608030000, 0, 11, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30702', 'aIWf72jeh9tm', '2001', '30702', 'set', NULL, '', NULL, '28f7e2a011', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"30702","id":"28f7e2a011","key":"maps","name":"maps","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608033000}', 1795608033000, 0, 12, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30702', 'v3zErt_K8MAz', '2001', '30702', 'log', NULL, '', NULL, '28f7e2a011', 'PexYQdFLlwas', 'incident', NULL, '{"workspace":"discord:1001","place":"30702","id":"PexYQdFLlwas","number":1,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795568400000,"endsAt":1795569000000,"phases":[{"kind":"timed","start":1795568400000,"end":1795569000000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"30702","thread":"473","audience":"public","toldBy":"member","author":"2001","toldAt":1795608036000,"review":"SwVpnxAN0TGc","slo":"28f7e2a011"}', 1795608036000, 0, 13, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30702', 'v3zErt_K8MAz', '2001', '30702', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"30702","id":"SwVpnxAN0TGc","thread":"473","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608036000, 1, 13, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30702', 'ibqZEn7k7tzJ', '2001', '30702', 'hold', NULL, '', NULL, '28f7e2a011', NULL, 'hold', NULL, '{"workspace":"discord:1001","place":"30702","id":"knlpLvtyG1SN","slo":"28f7e2a011","reason":"trouble","onlyIn":null,"link":null,"since":1795608039000,"until":1795611639000,"toldIn":null}', 1795608039000, -1, 14, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C80', '62Z7HzbAFLw3', 'U1', 'C80', 'set', NULL, '', NULL, '84fad99fa6', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C80","id":"84fad99fa6","key":"ingest","name":"ingest","window":"30d","shared":0,"indicator":null,"traffic":"864000 a day","scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608001000}', 1795608001000, 0, 15, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C80', 'ys5fKyFE2s3q', 'U1', 'C80', 'log', NULL, '', NULL, '84fad99fa6', 'RFXBXkqYMeUv', 'incident', NULL, '{"workspace":"slack:T1","place":"C80","id":"RFXBXkqYMeUv","number":1,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795494600000,"endsAt":1795494900000,"phases":[{"kind":"timed","start":1795494600000,"end":1795494900000,"ending":"known","share":{"value":"1/1"}}],"failed":100,"counts":"yes","toldIn":"C80","thread":"480","audience":"place","toldBy":"member","author":"U1","toldAt":1795608002000,"review":"CrHo_EYTdhO7","slo":"84fad99fa6","counted":null}', 1795608002000, 0, 16, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C80', 'ys5fKyFE2s3q', 'U1', 'C80', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C80","id":"CrHo_EYTdhO7","thread":"480","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608002000, 1, 16, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C80', '_XnSLJSSQJht', 'U1', 'C80', 'edit', NULL, '', NULL, '84fad99fa6', 'RFXBXkqYMeUv', 'incident', '{"workspace":"slack:T1","place":"C80","id":"RFXBXkqYMeUv","review":"CrHo_EYTdhO7","slo":"84fad99fa6","service":null,"objective":null,"phases":[{"kind":"timed","start":1795494600000,"end":1795494900000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C80","thread":"480","audience":"place","toldBy":"member","author":"U1","failed":100,"toldAt":1795608002000,"startsAt":1795494600000,"endsAt":1795494900000,"expiresAt":null,"remindAt":null,"number":1,"isLogged":true,"isRemoved":false,"counted":null}', '{"workspace":"slack:T1","place":"C80","id":"RFXBXkqYMeUv","review":"CrHo_EYTdhO7","slo":"84fad99fa6","service":null,"objective":null,"phases":[{"kind":"timed","start":1795494600000,"end":1795494900000,"ending":"known","share":{"value":"1/1"}},{"kind":"timed","start":1795498200000,"end":1795498800000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C80","thread":"480","audience":"place","toldBy":"member","author":"U1","failed":100,"toldAt":1795608002000,"startsAt":1795494600000,"endsAt":1795498800000,"expiresAt":null,"remindAt":null,"number":1,"isLogged":true,"isRemoved":false,"counted":{"from":1795494600000,"to":1795494900000}}', 1795608003000, 0, 17, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C80', 'dYp29eD1lhT9', 'U1', 'C80', 'log', NULL, '', NULL, '84fad99fa6', 'QU3sSyW0hheT', 'incident', NULL, '{"workspace":"slack:T1","place":"C80","id":"QU3sSyW0hheT","number":2,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795404600000,"endsAt":1795405200000,"phases":[{"kind":"timed","start":1795404600000,"end":1795405200000,"ending":"known","share":{"value":"1/10"}}],"failed":null,"counts":"yes","toldIn":"C80","thread":"481","audience":"place","toldBy":"member","author":"U1","toldAt":1795608004000,"review":"xzh0Y7M5jQk3","slo":"84fad99fa6","counted":null}', 1795608004000, 0, 18, 0, 2, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C80', 'dYp29eD1lhT9', 'U1', 'C80', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C80","id":"xzh0Y7M5jQk3","thread":"481","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608004000, 1, 18, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C80', 'tYvTy2XYLNXg', 'U1', 'C80', 'suggest', NULL, '', NULL, NULL, 'QU3sSyW0hheT', 'news', NULL, '{"workspace":"slack:T1","place":"C80","id":"0ftQ2lxypNBP","incident":"QU3sSyW0hheT","phases":[{"kind":"timed","start":1795404600000,"end":1795405200000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","counted":null,"toldIn":"C80","thread":"481","audience":"place","toldBy":"member","author":"U1","toldAt":1795608005000}', 1795608005000, 0, 19, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3080', 'Vm_eUu5K47fI', '2001', '3080', 'set', NULL, '', NULL, '3b816374e6', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"3080","id":"3b816374e6","key":"ingest","name":"ingest","window":"30d","shared":0,"indicator":null,"traffic":"864000 a day","scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608006000}', 1795608006000, 0, 15, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3080', 'Y628lZfv83Uv', '2001', '3080', 'log', NULL, '', NULL, '3b816374e6', 'FmS-Jz3XVUx_', 'incident', NULL, '{"workspace":"discord:1001","place":"3080","id":"FmS-Jz3XVUx_","number":1,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795467600000,"endsAt":1795467900000,"phases":[{"kind":"timed","start":1795467600000,"end":1795467900000,"ending":"known","share":{"value":"1/1"}}],"failed":100,"counts":"yes","toldIn":"3080","thread":"480","audience":"place","toldBy":"member","author":"2001","toldAt":1795608007000,"review":"LYYWShkuT3JN","slo":"3b816374e6","counted":null}', 1795608007000, 0, 16, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3080', 'Y628lZfv83Uv', '2001', '3080', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3080","id":"LYYWShkuT3JN","thread":"480","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608007000, 1, 16, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3080', 'M5sda-eqcdg4', '2001', '3080', 'edit', NULL, '', NULL, '3b816374e6', 'FmS-Jz3XVUx_', 'incident', '{"workspace":"discord:1001","place":"3080","id":"FmS-Jz3XVUx_","review":"LYYWShkuT3JN","slo":"3b816374e6","service":null,"objective":null,"phases":[{"kind":"timed","start":1795467600000,"end":1795467900000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"3080","thread":"480","audience":"place","toldBy":"member","author":"2001","failed":100,"toldAt":1795608007000,"startsAt":1795467600000,"endsAt":1795467900000,"expiresAt":null,"remindAt":null,"number":1,"isLogged":true,"isRemoved":false,"counted":null}', '{"workspace":"discord:1001","place":"3080","id":"FmS-Jz3XVUx_","review":"LYYWShkuT3JN","slo":"3b816374e6","service":null,"objective":null,"phases":[{"kind":"timed","start":1795467600000,"end":1795467900000,"ending":"known","share":{"value":"1/1"}},{"kind":"timed","start":1795471200000,"end":1795471800000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"3080","thread":"480","audience":"place","toldBy":"member","author":"2001","failed":100,"toldAt":1795608007000,"startsAt":1795467600000,"endsAt":1795471800000,"expiresAt":null,"remindAt":null,"number":1,"isLogged":true,"isRemoved":false,"counted":{"from":1795467600000,"to":1795467900000}}', 1795608008000, 0, 17, 0, 1, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3080', 'bHyiZhkVbYR3', '2001', '3080', 'log', NULL, '', NULL, '3b816374e6', '7t65LKX3yDdu', 'incident', NULL, '{"workspace":"discord:1001","place":"3080","id":"7t65LKX3yDdu","number":2,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795377600000,"endsAt":1795378200000,"phases":[{"kind":"timed","start":1795377600000,"end":1795378200000,"ending":"known","share":{"value":"1/10"}}],"failed":null,"counts":"yes","toldIn":"3080","thread":"481","audience":"place","toldBy":"member","author":"2001","toldAt":1795608009000,"review":"wGDRgdEA7ikn","slo":"3b816374e6","counted":null}', 1795608009000, 0, 18, 0, 2, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3080', 'bHyiZhkVbYR3', '2001', '3080', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3080","id":"wGDRgdEA7ikn","thread":"481","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608009000, 1, 18, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3080', 'SD2yMpIrYdsC', '2001', '3080', 'suggest', NULL, '', NULL, NULL, '7t65LKX3yDdu', 'news', NULL, '{"workspace":"discord:1001","place":"3080","id":"rXp8ZTktZQOD","incident":"7t65LKX3yDdu","phases":[{"kind":"timed","start":1795377600000,"end":1795378200000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","counted":null,"toldIn":"3080","thread":"481","audience":"place","toldBy":"member","author":"2001","toldAt":1795608010000}', 1795608010000, 0, 19, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'poaFRl8utAeH', 'U1', 'C90', 'set', NULL, '', NULL, '463df0d05b', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C90","id":"463df0d05b","key":"wallet","name":"wallet","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608123000}', 1795608123000, 0, 20, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'yL3LItuixepC', 'U1', 'C90', 'log', NULL, '', NULL, '463df0d05b', 'fT-V8fpPSw1s', 'incident', NULL, '{"workspace":"slack:T1","place":"C90","id":"fT-V8fpPSw1s","number":6,"service":null,"objective":null,"severity":null,"lead":null,"note":"the pool ran dry","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1794281400000,"endsAt":1794282600000,"phases":[{"kind":"timed","start":1794281400000,"end":1794282600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C90","thread":"491","audience":"public","toldBy":"member","author":"U1","toldAt":1795608126000,"review":"9iWB7P4Z2Lr2","slo":"463df0d05b","mayBeOn":null,"counted":null,"notedIn":"C90"}', 1795608126000, 0, 21, 0, 6, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'yL3LItuixepC', 'U1', 'C90', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C90","id":"9iWB7P4Z2Lr2","thread":"491","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608126000, 1, 21, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'Jz2lJc0WsZ_t', 'U1', 'C90', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"slack:T1","place":"C90","id":"o6GHQmx93eWq","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"U1","addedAt":1795608129000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"cause","text":"the connection pool was too small","review":"9iWB7P4Z2Lr2"}', 1795608129000, 0, 22, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'ltYPVVPQqt4N', 'U1', 'C90', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"slack:T1","place":"C90","id":"m_THC3BUCBmO","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"U1","addedAt":1795608132000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"decision","text":"we keep one pool for each region","review":"9iWB7P4Z2Lr2"}', 1795608132000, 0, 23, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'NAg_7PXVygen', 'U1', 'C90', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"slack:T1","place":"C90","id":"JPOXFMbxB5Z_","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":" and ","due":"2026-12-04","ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"U1","addedAt":1795608135000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"action","text":"add a pool alert","review":"9iWB7P4Z2Lr2"}', 1795608135000, 0, 24, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'y8ug4doHeRG7', 'U1', 'C90', 'progress', NULL, '', NULL, NULL, NULL, 'line', '{"workspace":"slack:T1","place":"C90","id":"JPOXFMbxB5Z_","review":"9iWB7P4Z2Lr2","privateTo":null,"sharedWith":null,"kind":"action","text":"add a pool alert","role":null,"owner":" and ","due":"2026-12-04","ticket":null,"author":null,"link":null,"reading":null,"setBy":"U1","remindedOf":null,"happenedAt":null,"addedAt":1795608135000,"expiresAt":null,"number":1,"isDone":false,"isWorded":false,"isRemoved":false,"repeats":null}', '{"workspace":"slack:T1","place":"C90","id":"JPOXFMbxB5Z_","review":"9iWB7P4Z2Lr2","privateTo":null,"sharedWith":null,"kind":"action","text":"add a pool alert","role":null,"owner":" and ","due":"2026-12-11","ticket":null,"author":null,"link":null,"reading":null,"setBy":"U1","remindedOf":null,"happenedAt":null,"addedAt":1795608135000,"expiresAt":null,"number":1,"isDone":false,"isWorded":false,"isRemoved":false,"repeats":null}', 1795608138000, 0, 25, 0, NULL, 'JPOXFMbxB5Z_', NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'rWLr6aYSXo_G', 'U1', 'C90', 'postmortem', NULL, '', NULL, NULL, NULL, 'postmortem', NULL, '{"workspace":"slack:T1","place":"C90","id":"rOQZeFHQJnYE","review":"9iWB7P4Z2Lr2","privateTo":null,"text":"# Postmortem: wallet\n\nThe pool ran dry at the morning peak.\n","isWorded":false,"sources":{"lines":[],"slos":[],"documents":[],"hasSeries":false},"basis":{"fT-V8fpPSw1s":["#6","GLobRE"],"o6GHQmx93eWq":["Cause 1","Wz-Q4N"],"m_THC3BUCBmO":["Decision 1","1ncyQx"],"JPOXFMbxB5Z_":["Action 1","Fwkdje"]},"quotes":{},"setBy":"U1","writtenAt":1795608141000}', 1795608141000, 0, 26, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'RtUWKzW_iJu5', 'U1', 'C901', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C901","id":"tBPnqzZBM3y8","thread":"496","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608180000, 1, 37, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C905', '0hFlkBUTeyZZ', 'U1', 'C905', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C905","id":"zhNjNRPA7FD-","thread":"500","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608216000, 1, 48, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'm9aTj1BQQINH', 'U1', 'C90', 'log', NULL, '', NULL, '463df0d05b', 'kuXh1Q15wcyx', 'incident', NULL, '{"workspace":"slack:T1","place":"C90","id":"kuXh1Q15wcyx","number":7,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1794886200000,"endsAt":1794887100000,"phases":[{"kind":"timed","start":1794886200000,"end":1794887100000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C90","thread":"492","audience":"public","toldBy":"member","author":"U1","toldAt":1795608150000,"review":"KtHxUO238aa9","slo":"463df0d05b","mayBeOn":null,"counted":null,"notedIn":null}', 1795608150000, 0, 27, 0, 7, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'm9aTj1BQQINH', 'U1', 'C90', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C90","id":"KtHxUO238aa9","thread":"492","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608150000, 1, 27, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', '7_S3kgQOp3f1', 'U1', 'C90', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"slack:T1","place":"C90","id":"ClBdXxi5V0yX","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"U1","addedAt":1795608153000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"review":"KtHxUO238aa9","kind":"repeats","text":"#6","repeats":"fT-V8fpPSw1s"}', 1795608153000, 0, 28, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'bs4wgEV3G97S', 'U1', 'C90', 'waive', 'waiver', 'the first postmortem covers it', NULL, '463df0d05b', 'kuXh1Q15wcyx', 'incident', '{"workspace":"slack:T1","place":"C90","id":"kuXh1Q15wcyx","review":"KtHxUO238aa9","slo":"463df0d05b","service":null,"objective":null,"phases":[{"kind":"timed","start":1794886200000,"end":1794887100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C90","thread":"492","audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795608150000,"startsAt":1794886200000,"endsAt":1794887100000,"expiresAt":null,"remindAt":null,"number":7,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"slack:T1","place":"C90","id":"kuXh1Q15wcyx","review":"KtHxUO238aa9","slo":"463df0d05b","service":null,"objective":null,"phases":[{"kind":"timed","start":1794886200000,"end":1794887100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C90","thread":"492","audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795608150000,"startsAt":1794886200000,"endsAt":1794887100000,"expiresAt":null,"remindAt":null,"number":7,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":"waived","joinedInto":null}', 1795608156000, 0, 29, 0, 7, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C902', 'RrLcvTu-1u70', 'U1', 'C902', 'set', NULL, '', NULL, '6e52913d6b', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C902","id":"6e52913d6b","key":"payroll","name":"payroll","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608159000}', 1795608159000, 0, 30, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C902', '6L2Ybub78Sjl', 'U1', 'C902', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"slack:T1","place":"C902","id":"aD816az4YQgh","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":"Dana","due":"2026-12-18","ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"U1","addedAt":1795608162000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"action","text":"write a failover guide","review":"rmE-dwdXAPvb"}', 1795608162000, 0, 31, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C902', '6L2Ybub78Sjl', 'U1', 'C902', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C902","id":"rmE-dwdXAPvb","thread":"493","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608162000, 1, 31, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C902', 'K1fD5VF3VuO5', 'U1', 'C902', 'log', NULL, '', NULL, '6e52913d6b', '0_ei3wXaXzh2', 'incident', NULL, '{"workspace":"slack:T1","place":"C902","id":"0_ei3wXaXzh2","number":8,"service":null,"objective":null,"severity":null,"lead":null,"note":"the batch stalled","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795149000000,"endsAt":1795149300000,"phases":[{"kind":"timed","start":1795149000000,"end":1795149300000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C902","thread":"494","audience":"public","toldBy":"member","author":"U1","toldAt":1795608165000,"review":"G2Ey3QZ7hxwT","slo":"6e52913d6b","mayBeOn":null,"counted":null,"notedIn":"C902"}', 1795608165000, 0, 32, 0, 8, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C902', 'K1fD5VF3VuO5', 'U1', 'C902', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C902","id":"G2Ey3QZ7hxwT","thread":"494","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608165000, 1, 32, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C902', 'Bz9Kux4jN4Mk', 'U1', 'C902', 'unshare', NULL, '', NULL, NULL, NULL, 'sharing', NULL, '{"workspace":"slack:T1","place":"C902","state":"closed","answersGuests":0}', 1795608168000, 0, 33, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'X_KpXzHIt16F', 'U1', 'C901', 'set', NULL, '', NULL, '1b0a14906f', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C901","id":"1b0a14906f","key":"refunds","name":"refunds","window":"30d","shared":2,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608171000}', 1795608171000, 0, 34, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'W95CRKn9WoGP', 'U1', 'C901', 'log', NULL, '', NULL, '1b0a14906f', 'W6WqxP_gPqiL', 'incident', NULL, '{"workspace":"slack:T1","place":"C901","id":"W6WqxP_gPqiL","number":9,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795077000000,"endsAt":1795077600000,"phases":[{"kind":"timed","start":1795077000000,"end":1795077600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C901","thread":"495","audience":"public","toldBy":"member","author":"U1","toldAt":1795608174000,"review":"msFSczDBTSj_","slo":"1b0a14906f","mayBeOn":null,"counted":null,"notedIn":null}', 1795608174000, 0, 35, 0, 9, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'W95CRKn9WoGP', 'U1', 'C901', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C901","id":"msFSczDBTSj_","thread":"495","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608174000, 1, 35, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'x22grCEmRwo7', 'U1', 'C901', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"slack:T1","place":"C901","id":"sry3l2ku82T8","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"U1","addedAt":1795608177000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"cause","text":"a bad certificate","review":"msFSczDBTSj_"}', 1795608177000, 0, 36, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'RtUWKzW_iJu5', 'U1', 'C901', 'log', NULL, '', NULL, '1b0a14906f', 'wosmYUGRNVFe', 'incident', NULL, '{"workspace":"slack:T1","place":"C901","id":"wosmYUGRNVFe","number":10,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795078800000,"endsAt":1795079100000,"phases":[{"kind":"timed","start":1795078800000,"end":1795079100000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C901","thread":"496","audience":"public","toldBy":"member","author":"U1","toldAt":1795608180000,"review":"tBPnqzZBM3y8","slo":"1b0a14906f","mayBeOn":null,"counted":null,"notedIn":null}', 1795608180000, 0, 37, 0, 10, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', '0iZ6w6rIM6oQ', 'U1', 'C901', 'edit', 'join', '', NULL, '1b0a14906f', 'W6WqxP_gPqiL', 'incident', '{"workspace":"slack:T1","place":"C901","id":"W6WqxP_gPqiL","review":"msFSczDBTSj_","slo":"1b0a14906f","service":null,"objective":null,"phases":[{"kind":"timed","start":1795077000000,"end":1795077600000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C901","thread":"495","audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795608174000,"startsAt":1795077000000,"endsAt":1795077600000,"expiresAt":null,"remindAt":null,"number":9,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"slack:T1","place":"C901","id":"W6WqxP_gPqiL","review":"msFSczDBTSj_","slo":"1b0a14906f","service":null,"objective":null,"phases":[{"kind":"timed","start":1795077000000,"end":1795077600000,"ending":"known","share":{"value":"1/1"}},{"kind":"timed","start":1795078800000,"end":1795079100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C901","thread":"495","audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795608174000,"startsAt":1795077000000,"endsAt":1795079100000,"expiresAt":null,"remindAt":null,"number":9,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', 1795608183000, 0, 38, 0, 9, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', '0iZ6w6rIM6oQ', 'U1', 'C901', 'remove', 'join', '', NULL, '1b0a14906f', 'wosmYUGRNVFe', 'incident', '{"workspace":"slack:T1","place":"C901","id":"wosmYUGRNVFe","review":"tBPnqzZBM3y8","slo":"1b0a14906f","service":null,"objective":null,"phases":[{"kind":"timed","start":1795078800000,"end":1795079100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C901","thread":"496","audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795608180000,"startsAt":1795078800000,"endsAt":1795079100000,"expiresAt":null,"remindAt":null,"number":10,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"slack:T1","place":"C901","id":"wosmYUGRNVFe","review":"tBPnqzZBM3y8","slo":"1b0a14906f","service":null,"objective":null,"phases":[{"kind":"timed","start":1795078800000,"end":1795079100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C901","thread":"496","audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795608180000,"startsAt":1795078800000,"endsAt":1795079100000,"expiresAt":null,"remindAt":null,"number":10,"isLogged":true,"isRemoved":true,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":"msFSczDBTSj_"}', 1795608183000, 1, 38, 0, 10, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C903', 'Bvu7A2Y4ObN4', 'U1', 'C903', 'set', NULL, '', NULL, 'f955e697da', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C903","id":"f955e697da","key":"vault","name":"vault","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608186000}', 1795608186000, 0, 39, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C903', 'l8KAHts8BP75', 'U1', 'C903', 'log', NULL, '', NULL, 'f955e697da', 'N_RJvh4uald5', 'incident', NULL, '{"workspace":"slack:T1","place":"C903","id":"N_RJvh4uald5","number":11,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1794969000000,"endsAt":1794969240000,"phases":[{"kind":"timed","start":1794969000000,"end":1794969240000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C903","thread":"497","audience":"public","toldBy":"member","author":"U1","toldAt":1795608189000,"review":"zHyPMqGWyf3y","slo":"f955e697da","mayBeOn":null,"counted":null,"notedIn":null}', 1795608189000, 0, 40, 0, 11, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C903', 'l8KAHts8BP75', 'U1', 'C903', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C903","id":"zHyPMqGWyf3y","thread":"497","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608189000, 1, 40, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C903', 'jauXk8ZoyUuk', 'U1', 'C903', 'postmortem', NULL, '', NULL, NULL, NULL, 'postmortem', NULL, '{"workspace":"slack:T1","place":"C903","id":"JX1HqLOgX0d2","review":"zHyPMqGWyf3y","privateTo":null,"text":"# Postmortem: vault\n\nA key expired.\n","isWorded":false,"sources":{"lines":[],"slos":[],"documents":[],"hasSeries":false},"basis":{"N_RJvh4uald5":["#11","WpC11A"]},"quotes":{},"setBy":"U1","writtenAt":1795608192000}', 1795608192000, 0, 41, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C903', 'w2S83ZdFBlYC', 'U1', 'C903', 'share', NULL, '', NULL, NULL, NULL, 'sharing', NULL, '{"workspace":"slack:T1","place":"C903","state":"opened","answersGuests":0}', 1795608198000, 0, 42, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C906', 'g-zAFleI0zaX', 'U1', 'C906', 'set', NULL, '', NULL, 'be356473bf', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C906","id":"be356473bf","key":"keys","name":"keys","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608201000}', 1795608201000, 0, 43, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C906', '1YbymncT-iGp', 'U1', 'C906', 'log', NULL, '', NULL, 'be356473bf', '8pT5qLk4C7dF', 'incident', NULL, '{"workspace":"slack:T1","place":"C906","id":"8pT5qLk4C7dF","number":12,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1794796200000,"endsAt":1794796380000,"phases":[{"kind":"timed","start":1794796200000,"end":1794796380000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C906","thread":"502","audience":"public","toldBy":"member","author":"U1","toldAt":1795608204000,"review":"MQX10VvBcNpN","slo":"be356473bf","mayBeOn":null,"counted":null,"notedIn":null}', 1795608204000, 0, 44, 0, 12, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C906', '1YbymncT-iGp', 'U1', 'C906', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C906","id":"MQX10VvBcNpN","thread":"502","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608204000, 1, 44, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C906', 'OOf37fsOm5t2', 'U1', 'C906', 'postmortem', NULL, '', NULL, NULL, NULL, 'postmortem', NULL, '{"workspace":"slack:T1","place":"C906","id":"FylpuqvGEnbD","review":"MQX10VvBcNpN","privateTo":null,"text":"# Postmortem: keys\n\nA rotation failed.\n","isWorded":false,"sources":{"lines":[],"slos":[],"documents":[],"hasSeries":false},"basis":{"8pT5qLk4C7dF":["#12","IEEpae"]},"quotes":{},"setBy":"U1","writtenAt":1795608207000}', 1795608207000, 0, 45, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'ahAlnipMcRRb', 'U1', 'C901', 'guests', NULL, '', NULL, NULL, NULL, 'sharing', NULL, '{"workspace":"slack:T1","place":"C901","state":null,"answersGuests":1}', 1795608210000, 0, 46, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C904', 'sjYes2VG25ri', 'U1', 'C904', 'policy', NULL, '', NULL, NULL, NULL, 'policy', NULL, '{"workspace":"slack:T1","place":"*","text":"Below 10%, only fixes ship.","minimum":10,"setBy":"U1","setIn":"C904"}', 1795608213000, 0, 47, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C905', '0hFlkBUTeyZZ', 'U1', 'C905', 'report', NULL, '', NULL, NULL, 'CARhwDKKrNs0', 'incident', NULL, '{"workspace":"slack:T1","place":"C905","id":"CARhwDKKrNs0","number":13,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":false,"isRemoved":false,"expiresAt":null,"remindAt":1795663800000,"startsAt":1795584600000,"endsAt":1795584900000,"phases":[{"kind":"timed","start":1795584600000,"end":1795584900000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","slo":null,"toldIn":"C905","thread":"500","audience":"public","toldBy":"member","author":"U1","toldAt":1795608216000,"review":"zhNjNRPA7FD-","mayBeOn":"* orders 1b0a14906f f955e697da 463df0d05b","counted":null,"notedIn":null}', 1795608216000, 0, 48, 0, 13, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'm8zcWUPDW6zM', 'U1', 'C904', 'report', NULL, '', NULL, '1b0a14906f', 'npZn0_IC3hUS', 'incident', NULL, '{"workspace":"slack:T1","place":"C901","id":"npZn0_IC3hUS","number":14,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":false,"isRemoved":false,"expiresAt":null,"remindAt":1795663800000,"startsAt":1795581000000,"endsAt":1795581120000,"phases":[{"kind":"timed","start":1795581000000,"end":1795581120000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","slo":"1b0a14906f","toldIn":"C904","thread":"501","audience":"public","toldBy":"member","author":"U1","toldAt":1795608219000,"review":"E2PEky021ExM","mayBeOn":null,"counted":null,"notedIn":null}', 1795608219000, 0, 49, 0, 14, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C904', 'm8zcWUPDW6zM', 'U1', 'C904', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C904","id":"E2PEky021ExM","thread":"501","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608219000, 1, 49, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C901', 'AKD9nKWHfEJR', 'U1', 'C904', 'hold', NULL, '', NULL, '1b0a14906f', NULL, 'hold', NULL, '{"workspace":"slack:T1","id":"W7qnQoeriz56","slo":"1b0a14906f","place":"C901","toldIn":"C904","audience":null,"reason":"trouble","onlyIn":null,"link":null,"since":1795608222000,"until":1795694622000}', 1795608222000, -1, 50, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'RXJ7xcSrshHf', '2001', '3090', 'set', NULL, '', NULL, '38de2f7860', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"3090","id":"38de2f7860","key":"wallet","name":"wallet","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608123000}', 1795608123000, 0, 20, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'kOHq00L8mhpb', '2001', '3090', 'log', NULL, '', NULL, '38de2f7860', '3H0FL_llJPWH', 'incident', NULL, '{"workspace":"discord:1001","place":"3090","id":"3H0FL_llJPWH","number":6,"service":null,"objective":null,"severity":null,"lead":null,"note":"the pool ran dry","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1794254400000,"endsAt":1794255600000,"phases":[{"kind":"timed","start":1794254400000,"end":1794255600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"3090","thread":"491","audience":"public","toldBy":"member","author":"2001","toldAt":1795608126000,"review":"O2yHlFSPTa6D","slo":"38de2f7860","mayBeOn":null,"counted":null,"notedIn":"3090"}', 1795608126000, 0, 21, 0, 6, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'kOHq00L8mhpb', '2001', '3090', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3090","id":"O2yHlFSPTa6D","thread":"491","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608126000, 1, 21, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'PWYKGWalrh4A', '2001', '3090', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"discord:1001","place":"3090","id":"zbm6ev8ij_BO","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"2001","addedAt":1795608129000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"cause","text":"the connection pool was too small","review":"O2yHlFSPTa6D"}', 1795608129000, 0, 22, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'xwM9K288QPwH', '2001', '3090', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"discord:1001","place":"3090","id":"KdnZ3B7gjS8l","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"2001","addedAt":1795608132000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"decision","text":"we keep one pool for each region","review":"O2yHlFSPTa6D"}', 1795608132000, 0, 23, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'yPNroIMuWoRd', '2001', '3090', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"discord:1001","place":"3090","id":"K8utPeeq7C6z","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":" and ","due":"2026-12-04","ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"2001","addedAt":1795608135000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"action","text":"add a pool alert","review":"O2yHlFSPTa6D"}', 1795608135000, 0, 24, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', '9Zt--InGX2Vi', '2001', '3090', 'progress', NULL, '', NULL, NULL, NULL, 'line', '{"workspace":"discord:1001","place":"3090","id":"K8utPeeq7C6z","review":"O2yHlFSPTa6D","privateTo":null,"sharedWith":null,"kind":"action","text":"add a pool alert","role":null,"owner":" and ","due":"2026-12-04","ticket":null,"author":null,"link":null,"reading":null,"setBy":"2001","remindedOf":null,"happenedAt":null,"addedAt":1795608135000,"expiresAt":null,"number":1,"isDone":false,"isWorded":false,"isRemoved":false,"repeats":null}', '{"workspace":"discord:1001","place":"3090","id":"K8utPeeq7C6z","review":"O2yHlFSPTa6D","privateTo":null,"sharedWith":null,"kind":"action","text":"add a pool alert","role":null,"owner":" and ","due":"2026-12-11","ticket":null,"author":null,"link":null,"reading":null,"setBy":"2001","remindedOf":null,"happenedAt":null,"addedAt":1795608135000,"expiresAt":null,"number":1,"isDone":false,"isWorded":false,"isRemoved":false,"repeats":null}', 1795608138000, 0, 25, 0, NULL, 'K8utPeeq7C6z', NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'uCXSg98q3yVe', '2001', '3090', 'postmortem', NULL, '', NULL, NULL, NULL, 'postmortem', NULL, '{"workspace":"discord:1001","place":"3090","id":"2_6p2KPiKG_w","review":"O2yHlFSPTa6D","privateTo":null,"text":"# Postmortem: wallet\n\nThe pool ran dry at the morning peak.\n","isWorded":false,"sources":{"lines":[],"slos":[],"documents":[],"hasSeries":false},"basis":{"3H0FL_llJPWH":["#6","8yw2sG"],"zbm6ev8ij_BO":["Cause 1","Wz-Q4N"],"KdnZ3B7gjS8l":["Decision 1","1ncyQx"],"K8utPeeq7C6z":["Action 1","UPv7Nd"]},"quotes":{},"setBy":"2001","writtenAt":1795608141000}', 1795608141000, 0, 26, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'i49X9fvf0FAg', '2001', '3090', 'log', NULL, '', NULL, '38de2f7860', 'BPW0z1G7cYzN', 'incident', NULL, '{"workspace":"discord:1001","place":"3090","id":"BPW0z1G7cYzN","number":7,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1794859200000,"endsAt":1794860100000,"phases":[{"kind":"timed","start":1794859200000,"end":1794860100000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"3090","thread":"492","audience":"public","toldBy":"member","author":"2001","toldAt":1795608150000,"review":"8V-7568vJmWi","slo":"38de2f7860","mayBeOn":null,"counted":null,"notedIn":null}', 1795608150000, 0, 27, 0, 7, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'i49X9fvf0FAg', '2001', '3090', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3090","id":"8V-7568vJmWi","thread":"492","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608150000, 1, 27, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'ds0rFZK3Lau5', '2001', '3090', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"discord:1001","place":"3090","id":"Sw_yRCLrY6Ei","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"2001","addedAt":1795608153000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"review":"8V-7568vJmWi","kind":"repeats","text":"#6","repeats":"3H0FL_llJPWH"}', 1795608153000, 0, 28, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C971', 'CSSWTr5OLVnD', '', 'C971', 'hold', NULL, '', NULL, NULL, NULL, 'hold', NULL, '{"workspace":"slack:T1","place":"C971","id":"N51X4N6HC-Uo","slo":null,"reason":"unsaved","onlyIn":null,"link":null,"since":1795608615000,"until":1795695015000}', 1795608615000, 0, 59, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'Sdl3zgpBy8Au', '2001', '3090', 'waive', 'waiver', 'the first postmortem covers it', NULL, '38de2f7860', 'BPW0z1G7cYzN', 'incident', '{"workspace":"discord:1001","place":"3090","id":"BPW0z1G7cYzN","review":"8V-7568vJmWi","slo":"38de2f7860","service":null,"objective":null,"phases":[{"kind":"timed","start":1794859200000,"end":1794860100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"3090","thread":"492","audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795608150000,"startsAt":1794859200000,"endsAt":1794860100000,"expiresAt":null,"remindAt":null,"number":7,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"discord:1001","place":"3090","id":"BPW0z1G7cYzN","review":"8V-7568vJmWi","slo":"38de2f7860","service":null,"objective":null,"phases":[{"kind":"timed","start":1794859200000,"end":1794860100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"3090","thread":"492","audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795608150000,"startsAt":1794859200000,"endsAt":1794860100000,"expiresAt":null,"remindAt":null,"number":7,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":"waived","joinedInto":null}', 1795608156000, 0, 29, 0, 7, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30902', 'zSdt_E5G1cYZ', '2001', '30902', 'set', NULL, '', NULL, '2e0c2498ab', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"30902","id":"2e0c2498ab","key":"payroll","name":"payroll","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608159000}', 1795608159000, 0, 30, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30902', 'mNGmnDIGTw3f', '2001', '30902', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"discord:1001","place":"30902","id":"6o-MtF_QSlVY","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":"Dana","due":"2026-12-18","ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"2001","addedAt":1795608162000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"action","text":"write a failover guide","review":"BYdUQX5Ph4nu"}', 1795608162000, 0, 31, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30902', 'mNGmnDIGTw3f', '2001', '30902', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"30902","id":"BYdUQX5Ph4nu","thread":"493","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608162000, 1, 31, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30902', 'hqHvgYKakaKl', '2001', '30902', 'log', NULL, '', NULL, '2e0c2498ab', 'sx_6biWXvRNT', 'incident', NULL, '{"workspace":"discord:1001","place":"30902","id":"sx_6biWXvRNT","number":8,"service":null,"objective":null,"severity":null,"lead":null,"note":"the batch stalled","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795122000000,"endsAt":1795122300000,"phases":[{"kind":"timed","start":1795122000000,"end":1795122300000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"30902","thread":"494","audience":"public","toldBy":"member","author":"2001","toldAt":1795608165000,"review":"umKP3tYSmjWh","slo":"2e0c2498ab","mayBeOn":null,"counted":null,"notedIn":"30902"}', 1795608165000, 0, 32, 0, 8, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30902', 'hqHvgYKakaKl', '2001', '30902', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"30902","id":"umKP3tYSmjWh","thread":"494","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608165000, 1, 32, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30902', 'qOfk87MBzHsm', '2001', '30902', 'unshare', NULL, '', NULL, NULL, NULL, 'sharing', NULL, '{"workspace":"discord:1001","place":"30902","state":"closed","answersGuests":0}', 1795608168000, 0, 33, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'tj7WyXJ_qrov', '2001', '30901', 'set', NULL, '', NULL, 'f13a6d9524', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"30901","id":"f13a6d9524","key":"refunds","name":"refunds","window":"30d","shared":2,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608171000}', 1795608171000, 0, 34, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'OljUFFdZ-w_K', '2001', '30901', 'log', NULL, '', NULL, 'f13a6d9524', 'z_umOw2gonja', 'incident', NULL, '{"workspace":"discord:1001","place":"30901","id":"z_umOw2gonja","number":9,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795050000000,"endsAt":1795050600000,"phases":[{"kind":"timed","start":1795050000000,"end":1795050600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"30901","thread":"495","audience":"public","toldBy":"member","author":"2001","toldAt":1795608174000,"review":"Tu99b16x1G5-","slo":"f13a6d9524","mayBeOn":null,"counted":null,"notedIn":null}', 1795608174000, 0, 35, 0, 9, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'OljUFFdZ-w_K', '2001', '30901', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"30901","id":"Tu99b16x1G5-","thread":"495","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608174000, 1, 35, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'Q1ya-Uqh2KxW', '2001', '30901', 'line', NULL, '', NULL, NULL, NULL, 'line', NULL, '{"workspace":"discord:1001","place":"30901","id":"x5rCUJGY-3vM","privateTo":null,"sharedWith":null,"number":1,"happenedAt":null,"role":null,"isDone":false,"owner":null,"due":null,"ticket":null,"author":null,"link":null,"isWorded":false,"reading":null,"setBy":"2001","addedAt":1795608177000,"isRemoved":false,"expiresAt":null,"remindedOf":null,"kind":"cause","text":"a bad certificate","review":"Tu99b16x1G5-"}', 1795608177000, 0, 36, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'nK5tzhkglQbP', '2001', '30901', 'log', NULL, '', NULL, 'f13a6d9524', 'MqLxg5B5Qzgz', 'incident', NULL, '{"workspace":"discord:1001","place":"30901","id":"MqLxg5B5Qzgz","number":10,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795051800000,"endsAt":1795052100000,"phases":[{"kind":"timed","start":1795051800000,"end":1795052100000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"30901","thread":"496","audience":"public","toldBy":"member","author":"2001","toldAt":1795608180000,"review":"pbU6wQy2fY_x","slo":"f13a6d9524","mayBeOn":null,"counted":null,"notedIn":null}', 1795608180000, 0, 37, 0, 10, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'nK5tzhkglQbP', '2001', '30901', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"30901","id":"pbU6wQy2fY_x","thread":"496","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608180000, 1, 37, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C95', 'YVXLtNR_xlOG', 'U1', 'C95', 'log', NULL, '', NULL, 'afd92779ee', 'ZUbIrHTT0k06', 'incident', NULL, '{"workspace":"slack:T1","place":"C95","id":"ZUbIrHTT0k06","number":15,"service":null,"objective":null,"severity":null,"lead":null,"note":"investigating","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795491000000,"endsAt":1795491600000,"phases":[{"kind":"timed","start":1795491000000,"end":1795491600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C95","thread":null,"audience":"public","toldBy":"member","author":"U1","toldAt":1795608602000,"review":"fOYqy0yC_HnE","slo":"afd92779ee","mayBeOn":null,"counted":null,"notedIn":"C95"}', 1795608602000, 0, 52, 0, 15, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C95', 'YVXLtNR_xlOG', 'U1', 'C95', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C95","id":"fOYqy0yC_HnE","thread":null,"isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608602000, 1, 52, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'PCwzEulhrZxi', '2001', '30901', 'edit', 'join', '', NULL, 'f13a6d9524', 'z_umOw2gonja', 'incident', '{"workspace":"discord:1001","place":"30901","id":"z_umOw2gonja","review":"Tu99b16x1G5-","slo":"f13a6d9524","service":null,"objective":null,"phases":[{"kind":"timed","start":1795050000000,"end":1795050600000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"30901","thread":"495","audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795608174000,"startsAt":1795050000000,"endsAt":1795050600000,"expiresAt":null,"remindAt":null,"number":9,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"discord:1001","place":"30901","id":"z_umOw2gonja","review":"Tu99b16x1G5-","slo":"f13a6d9524","service":null,"objective":null,"phases":[{"kind":"timed","start":1795050000000,"end":1795050600000,"ending":"known","share":{"value":"1/1"}},{"kind":"timed","start":1795051800000,"end":1795052100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"30901","thread":"495","audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795608174000,"startsAt":1795050000000,"endsAt":1795052100000,"expiresAt":null,"remindAt":null,"number":9,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', 1795608183000, 0, 38, 0, 9, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'PCwzEulhrZxi', '2001', '30901', 'remove', 'join', '', NULL, 'f13a6d9524', 'MqLxg5B5Qzgz', 'incident', '{"workspace":"discord:1001","place":"30901","id":"MqLxg5B5Qzgz","review":"pbU6wQy2fY_x","slo":"f13a6d9524","service":null,"objective":null,"phases":[{"kind":"timed","start":1795051800000,"end":1795052100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"30901","thread":"496","audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795608180000,"startsAt":1795051800000,"endsAt":1795052100000,"expiresAt":null,"remindAt":null,"number":10,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"discord:1001","place":"30901","id":"MqLxg5B5Qzgz","review":"pbU6wQy2fY_x","slo":"f13a6d9524","service":null,"objective":null,"phases":[{"kind":"timed","start":1795051800000,"end":1795052100000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"30901","thread":"496","audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795608180000,"startsAt":1795051800000,"endsAt":1795052100000,"expiresAt":null,"remindAt":null,"number":10,"isLogged":true,"isRemoved":true,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":"Tu99b16x1G5-"}', 1795608183000, 1, 38, 0, 10, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30903', '2zZq7NMHGurY', '2001', '30903', 'set', NULL, '', NULL, '89ef1f115c', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"30903","id":"89ef1f115c","key":"vault","name":"vault","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608186000}', 1795608186000, 0, 39, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30903', 'Xa9W4RHzwqZ7', '2001', '30903', 'log', NULL, '', NULL, '89ef1f115c', 'ywDVRU_b4PmN', 'incident', NULL, '{"workspace":"discord:1001","place":"30903","id":"ywDVRU_b4PmN","number":11,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1794942000000,"endsAt":1794942240000,"phases":[{"kind":"timed","start":1794942000000,"end":1794942240000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"30903","thread":"497","audience":"public","toldBy":"member","author":"2001","toldAt":1795608189000,"review":"ptL5iLozQSMi","slo":"89ef1f115c","mayBeOn":null,"counted":null,"notedIn":null}', 1795608189000, 0, 40, 0, 11, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30903', 'Xa9W4RHzwqZ7', '2001', '30903', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"30903","id":"ptL5iLozQSMi","thread":"497","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608189000, 1, 40, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30903', '2ujgmG11Ycbu', '2001', '30903', 'postmortem', NULL, '', NULL, NULL, NULL, 'postmortem', NULL, '{"workspace":"discord:1001","place":"30903","id":"vTfwiZ03Tf6G","review":"ptL5iLozQSMi","privateTo":null,"text":"# Postmortem: vault\n\nA key expired.\n","isWorded":false,"sources":{"lines":[],"slos":[],"documents":[],"hasSeries":false},"basis":{"ywDVRU_b4PmN":["#11","yzTMuL"]},"quotes":{},"setBy":"2001","writtenAt":1795608192000}', 1795608192000, 0, 41, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30903', 'vjCKN1w8ew2W', '2001', '30903', 'share', NULL, '', NULL, NULL, NULL, 'sharing', NULL, '{"workspace":"discord:1001","place":"30903","state":"opened","answersGuests":0}', 1795608198000, 0, 42, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30906', 'MC1e0lGKUGkT', '2001', '30906', 'set', NULL, '', NULL, '6f97638a46', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"30906","id":"6f97638a46","key":"keys","name":"keys","window":"30d","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608201000}', 1795608201000, 0, 43, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30906', 'mbdt6TcdejjQ', '2001', '30906', 'log', NULL, '', NULL, '6f97638a46', '6XskmKEJIg3k', 'incident', NULL, '{"workspace":"discord:1001","place":"30906","id":"6XskmKEJIg3k","number":12,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1794769200000,"endsAt":1794769380000,"phases":[{"kind":"timed","start":1794769200000,"end":1794769380000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"30906","thread":"502","audience":"public","toldBy":"member","author":"2001","toldAt":1795608204000,"review":"F6GeRhWChCGR","slo":"6f97638a46","mayBeOn":null,"counted":null,"notedIn":null}', 1795608204000, 0, 44, 0, 12, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30906', 'mbdt6TcdejjQ', '2001', '30906', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"30906","id":"F6GeRhWChCGR","thread":"502","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608204000, 1, 44, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30906', 'xVU6Bm5M_Hrt', '2001', '30906', 'postmortem', NULL, '', NULL, NULL, NULL, 'postmortem', NULL, '{"workspace":"discord:1001","place":"30906","id":"S95riI3JmaGo","review":"F6GeRhWChCGR","privateTo":null,"text":"# Postmortem: keys\n\nA rotation failed.\n","isWorded":false,"sources":{"lines":[],"slos":[],"documents":[],"hasSeries":false},"basis":{"6XskmKEJIg3k":["#12","7dbNRk"]},"quotes":{},"setBy":"2001","writtenAt":1795608207000}', 1795608207000, 0, 45, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30901', 'EV6Lsg507SUo', '2001', '30901', 'guests', NULL, '', NULL, NULL, NULL, 'sharing', NULL, '{"workspace":"discord:1001","place":"30901","state":null,"answersGuests":1}', 1795608210000, 0, 46, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30904', 'ViWNYU-j83ed', '2001', '30904', 'policy', NULL, '', NULL, NULL, NULL, 'policy', NULL, '{"workspace":"discord:1001","place":"*","text":"Below 10%, only fixes ship.","minimum":10,"setBy":"2001","setIn":"30904"}', 1795608213000, 0, 47, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C95', 'oc70Hbqk13AL', 'U1', 'C95', 'set', NULL, '', NULL, 'afd92779ee', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C95","id":"afd92779ee","key":"parcels-availability","name":"parcels-availability","window":"30d","service":"parcels","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608601000}', 1795608601000, 0, 51, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C95', '-smRThcT7Rp4', 'U1', 'C951', 'edit', NULL, '', NULL, 'afd92779ee', 'ZUbIrHTT0k06', 'incident', '{"workspace":"slack:T1","place":"C95","id":"ZUbIrHTT0k06","review":"fOYqy0yC_HnE","slo":"afd92779ee","service":null,"objective":null,"phases":[{"kind":"timed","start":1795491000000,"end":1795491600000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"investigating","toldIn":"C95","thread":null,"audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795608602000,"startsAt":1795491000000,"endsAt":1795491600000,"expiresAt":null,"remindAt":null,"number":15,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":"C95","mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"slack:T1","place":"C95","id":"ZUbIrHTT0k06","review":"fOYqy0yC_HnE","slo":"afd92779ee","service":null,"objective":null,"phases":[{"kind":"timed","start":1795491000000,"end":1795491600000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"a label printer","toldIn":"C95","thread":null,"audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795608602000,"startsAt":1795491000000,"endsAt":1795491600000,"expiresAt":null,"remindAt":null,"number":15,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":"C95","mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', 1795608604000, 0, 53, 0, 15, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3095', 'w8f4KqiA-_tr', '2001', '3095', 'set', NULL, '', NULL, 'a36e055ed4', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"3095","id":"a36e055ed4","key":"parcels-availability","name":"parcels-availability","window":"30d","service":"parcels","shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608605000}', 1795608605000, 0, 48, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3095', 'Ep3BT_Y52wCY', '2001', '3095', 'log', NULL, '', NULL, 'a36e055ed4', 'Ibo8o6eP1_5H', 'incident', NULL, '{"workspace":"discord:1001","place":"3095","id":"Ibo8o6eP1_5H","number":13,"service":null,"objective":null,"severity":null,"lead":null,"note":"investigating","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795464000000,"endsAt":1795464600000,"phases":[{"kind":"timed","start":1795464000000,"end":1795464600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"3095","thread":null,"audience":"public","toldBy":"member","author":"2001","toldAt":1795608606000,"review":"bus4vAu9Bc_l","slo":"a36e055ed4","mayBeOn":null,"counted":null,"notedIn":"3095"}', 1795608606000, 0, 49, 0, 13, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3095', 'Ep3BT_Y52wCY', '2001', '3095', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3095","id":"bus4vAu9Bc_l","thread":null,"isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608606000, 1, 49, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3095', 'njrgIXVSvRZO', '2001', '30951', 'edit', NULL, '', NULL, 'a36e055ed4', 'Ibo8o6eP1_5H', 'incident', '{"workspace":"discord:1001","place":"3095","id":"Ibo8o6eP1_5H","review":"bus4vAu9Bc_l","slo":"a36e055ed4","service":null,"objective":null,"phases":[{"kind":"timed","start":1795464000000,"end":1795464600000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"investigating","toldIn":"3095","thread":null,"audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795608606000,"startsAt":1795464000000,"endsAt":1795464600000,"expiresAt":null,"remindAt":null,"number":13,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":"3095","mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"discord:1001","place":"3095","id":"Ibo8o6eP1_5H","review":"bus4vAu9Bc_l","slo":"a36e055ed4","service":null,"objective":null,"phases":[{"kind":"timed","start":1795464000000,"end":1795464600000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"a label printer","toldIn":"3095","thread":null,"audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795608606000,"startsAt":1795464000000,"endsAt":1795464600000,"expiresAt":null,"remindAt":null,"number":13,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":"3095","mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', 1795608608000, 0, 50, 0, 13, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C97', 'CIvGOG8IBMjm', 'U1', 'C97', 'set', NULL, '', NULL, '95894f3114', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C97","id":"95894f3114","key":"scans","name":"scans","window":"30d","service":null,"shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608603000}', 1795608603000, 0, 54, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C97', 'YiBKDCYDeO6G', 'U1', 'C97', 'log', NULL, '', NULL, '95894f3114', 'GNZYzPx5qLwX', 'incident', NULL, '{"workspace":"slack:T1","place":"C97","id":"GNZYzPx5qLwX","number":16,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795593600000,"endsAt":1795594200000,"phases":[{"kind":"timed","start":1795593600000,"end":1795594200000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C97","thread":"971","audience":"public","toldBy":"member","author":"U1","toldAt":1795608606000,"review":"5Jpv7Y785hEf","slo":"95894f3114","mayBeOn":null,"counted":null,"notedIn":null}', 1795608606000, 0, 55, 0, 16, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C97', 'YiBKDCYDeO6G', 'U1', 'C97', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C97","id":"5Jpv7Y785hEf","thread":"971","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608606000, 1, 55, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C97', 'LXbUN59BFTQV', 'U1', 'C97', 'report', NULL, '', NULL, '95894f3114', 'aE0KDNAC64Ul', 'incident', NULL, '{"workspace":"slack:T1","place":"C97","id":"aE0KDNAC64Ul","number":17,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":false,"isRemoved":false,"expiresAt":null,"remindAt":1795663800000,"startsAt":1795593600000,"endsAt":1795595100000,"phases":[{"kind":"timed","start":1795593600000,"end":1795595100000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","slo":"95894f3114","toldIn":"C97","thread":"976","audience":"public","toldBy":"member","author":"U1","toldAt":1795608609000,"review":"Lx1D3chKdH6B","mayBeOn":null,"counted":null,"notedIn":null}', 1795608609000, 0, 56, 0, 17, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C97', 'LXbUN59BFTQV', 'U1', 'C97', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C97","id":"Lx1D3chKdH6B","thread":"976","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608609000, 1, 56, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C97', 'yXdUh8ilnyne', 'U1', 'C97', 'report', NULL, '', NULL, '95894f3114', 'dM1V1WFcZs7o', 'incident', NULL, '{"workspace":"slack:T1","place":"C97","id":"dM1V1WFcZs7o","number":18,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":false,"isRemoved":false,"expiresAt":null,"remindAt":1795663800000,"startsAt":1795597500000,"endsAt":1795597500000,"phases":[{"kind":"timed","start":1795597500000,"end":1795597500000,"ending":"unknown","share":null}],"failed":null,"counts":"yes","slo":"95894f3114","toldIn":"C97","thread":"972","audience":"public","toldBy":"member","author":"U1","toldAt":1795608612000,"review":"Anm5nRggDl58","mayBeOn":null,"counted":null,"notedIn":null}', 1795608612000, 0, 57, 0, 18, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C97', 'yXdUh8ilnyne', 'U1', 'C97', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C97","id":"Anm5nRggDl58","thread":"972","isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795608612000, 1, 57, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C971', 'Bk61NGEVS93L', 'U1', 'C971', 'set', NULL, '', NULL, '6ef1274ab0', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C971","id":"6ef1274ab0","key":"labels","name":"labels","window":"30d","service":null,"shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795608615000}', 1795608615000, 0, 58, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3097', 'yGHbdZOf4ICD', '2001', '3097', 'set', NULL, '', NULL, '00ab1e63c5', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"3097","id":"00ab1e63c5","key":"scans","name":"scans","window":"30d","service":null,"shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608603000}', 1795608603000, 0, 51, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3097', 'SOEzjoi8dgjs', '2001', '3097', 'log', NULL, '', NULL, '00ab1e63c5', 'mIhejFzftEZU', 'incident', NULL, '{"workspace":"discord:1001","place":"3097","id":"mIhejFzftEZU","number":14,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795593600000,"endsAt":1795594200000,"phases":[{"kind":"timed","start":1795593600000,"end":1795594200000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"3097","thread":"971","audience":"public","toldBy":"member","author":"2001","toldAt":1795608606000,"review":"t-HZiAf-wsWu","slo":"00ab1e63c5","mayBeOn":null,"counted":null,"notedIn":null}', 1795608606000, 0, 52, 0, 14, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3097', 'SOEzjoi8dgjs', '2001', '3097', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3097","id":"t-HZiAf-wsWu","thread":"971","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608606000, 1, 52, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3097', 'SthjJLHAEUAA', '2001', '3097', 'report', NULL, '', NULL, '00ab1e63c5', 'ieAlQrKQmOxz', 'incident', NULL, '{"workspace":"discord:1001","place":"3097","id":"ieAlQrKQmOxz","number":15,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":false,"isRemoved":false,"expiresAt":null,"remindAt":1795723200000,"startsAt":1795593600000,"endsAt":1795595100000,"phases":[{"kind":"timed","start":1795593600000,"end":1795595100000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","slo":"00ab1e63c5","toldIn":"3097","thread":"976","audience":"public","toldBy":"member","author":"2001","toldAt":1795608609000,"review":"voMrwl_yY5W3","mayBeOn":null,"counted":null,"notedIn":null}', 1795608609000, 0, 53, 0, 15, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3097', 'SthjJLHAEUAA', '2001', '3097', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3097","id":"voMrwl_yY5W3","thread":"976","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608609000, 1, 53, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3097', '9-MLKOSMJRbj', '2001', '3097', 'report', NULL, '', NULL, '00ab1e63c5', 'EpIb2z4Ws8HC', 'incident', NULL, '{"workspace":"discord:1001","place":"3097","id":"EpIb2z4Ws8HC","number":16,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":false,"isRemoved":false,"expiresAt":null,"remindAt":1795723200000,"startsAt":1795597500000,"endsAt":1795597500000,"phases":[{"kind":"timed","start":1795597500000,"end":1795597500000,"ending":"unknown","share":null}],"failed":null,"counts":"yes","slo":"00ab1e63c5","toldIn":"3097","thread":"972","audience":"public","toldBy":"member","author":"2001","toldAt":1795608612000,"review":"tD5tKeV3WFV3","mayBeOn":null,"counted":null,"notedIn":null}', 1795608612000, 0, 54, 0, 16, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '3097', '9-MLKOSMJRbj', '2001', '3097', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3097","id":"tD5tKeV3WFV3","thread":"972","isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795608612000, 1, 54, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30971', 'vn-o_RgUadL5', '2001', '30971', 'set', NULL, '', NULL, '1f28d3bc98', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"30971","id":"1f28d3bc98","key":"labels","name":"labels","window":"30d","service":null,"shared":0,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795608615000}', 1795608615000, 0, 55, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('discord:1001', '30971', 'CVdttsr_5zGm', '', '30971', 'hold', NULL, '', NULL, NULL, NULL, 'hold', NULL, '{"workspace":"discord:1001","place":"30971","id":"xpU1LJASH8iL","slo":null,"reason":"unsaved","onlyIn":null,"link":null,"since":1795608615000,"until":1795695015000}', 1795608615000, 0, 56, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'dyjnk5eahAo1', 'U1', 'C90', 'set', NULL, '', NULL, 'afbaacb280', NULL, 'slo', NULL, '{"workspace":"slack:T1","place":"C90","id":"afbaacb280","key":"parcels","name":"parcels","window":"30d","service":null,"shared":2,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Asia/Kolkata","setBy":"U1","since":1795615816000}', 1795615816000, 0, 60, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('slack:T1', 'C904', 'z2a3dSy7JcDk', 'U1', 'C91', 'policy', NULL, '', NULL, NULL, NULL, 'policy', '{"workspace":"slack:T1","place":"*","text":"Below 10%, only fixes ship.","setBy":"U1","minimum":10,"setIn":"C904","approvers":null}', '{"workspace":"slack:T1","place":"*","text":"Below 10%, only fixes ship.","minimum":10,"approvers":"","setBy":"U1","setIn":"C904"}', 1795615817000, 0, 61, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'v8sDer4b4VNe', 'U1', 'C90', 'log', NULL, '', NULL, 'afbaacb280', 'fXd38EZEdxp5', 'incident', NULL, '{"workspace":"slack:T1","place":"C90","id":"fXd38EZEdxp5","number":19,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795491000000,"endsAt":1795491600000,"phases":[{"kind":"timed","start":1795491000000,"end":1795491600000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"C90","thread":null,"audience":"public","toldBy":"member","author":"U1","toldAt":1795615818000,"review":"IggzEoADphtS","slo":"afbaacb280","mayBeOn":null,"counted":null,"notedIn":null}', 1795615818000, 0, 62, 0, 19, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'v8sDer4b4VNe', 'U1', 'C90', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C90","id":"IggzEoADphtS","thread":null,"isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795615818000, 1, 62, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'kN22IA63E6ca', 'U2', 'C90', 'exclude', NULL, 'the carrier', NULL, 'afbaacb280', 'fXd38EZEdxp5', 'incident', '{"workspace":"slack:T1","place":"C90","id":"fXd38EZEdxp5","review":"IggzEoADphtS","slo":"afbaacb280","service":null,"objective":null,"phases":[{"kind":"timed","start":1795491000000,"end":1795491600000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C90","thread":null,"audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795615818000,"startsAt":1795491000000,"endsAt":1795491600000,"expiresAt":null,"remindAt":null,"number":19,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"slack:T1","place":"C90","id":"fXd38EZEdxp5","review":"IggzEoADphtS","slo":"afbaacb280","service":null,"objective":null,"phases":[{"kind":"timed","start":1795491000000,"end":1795491600000,"ending":"known","share":{"value":"1/1"}}],"counts":"excluded","severity":null,"lead":null,"note":"","toldIn":"C90","thread":null,"audience":"public","toldBy":"member","author":"U1","failed":null,"toldAt":1795615818000,"startsAt":1795491000000,"endsAt":1795491600000,"expiresAt":null,"remindAt":null,"number":19,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', 1795615820000, 0, 63, 0, 19, NULL, 'U1', 1);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'qmgqhZzoJpWd', 'U2', 'C90', 'set', NULL, '', NULL, 'afbaacb280', NULL, 'slo', '{"workspace":"slack:T1","place":"C90","key":"parcels","name":"parcels","target":"99.9","window":"30d","zone":"Asia/Kolkata","shared":2,"setBy":"U1","since":1795615816000,"removed":0,"revision":1,"history":"[]","indicator":null,"traffic":null,"formerKeys":null,"scheduled":null,"schedule":null,"id":"afbaacb280","service":null}', '{"workspace":"slack:T1","place":"C90","key":"parcels","name":"parcels","target":"99","window":"30d","zone":"UTC","shared":2,"setBy":"U2","since":1795615821000,"removed":0,"revision":2,"history":"[{\"name\":\"parcels\",\"target\":\"99.9\",\"window\":\"30d\",\"zone\":\"Asia/Kolkata\",\"shared\":2,\"since\":1795615816000,\"removed\":0,\"indicator\":null,\"traffic\":null,\"scheduled\":null,\"schedule\":null,\"until\":2}]","indicator":null,"traffic":null,"formerKeys":null,"scheduled":null,"schedule":null,"id":"afbaacb280","service":null}', 1795615821000, 0, 64, 1, NULL, NULL, NULL, 1);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'nj1FRug_tHI6', 'U2', 'C90', 'freeze', NULL, 'the launch', NULL, 'afbaacb280', NULL, 'freeze', NULL, '{"workspace":"slack:T1","place":"C90","since":1795615822000,"until":1795875022000,"person":"U2","reason":"the launch","id":"mlzWpDJ8_yEZ","slo":"afbaacb280","isAnnounced":true}', 1795615822000, 0, 65, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('slack:T1', 'C91', 'ExLAbwZ_gr4_', 'U1', 'C91', 'freeze', NULL, 'holidays', NULL, NULL, NULL, 'freeze', NULL, '{"workspace":"slack:T1","place":"C91","since":1797705000000,"until":1798914600000,"person":"U1","reason":"holidays","id":"uL2jFy_MBLz5","slo":null,"isAnnounced":false}', 1795615823000, 0, 66, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'p9mnCL79RY6b', 'U2', 'C90', 'override', NULL, 'the fix', NULL, 'afbaacb280', NULL, 'override', NULL, '{"workspace":"slack:T1","place":"C90","id":"afbaacb280","since":1795615824000,"until":1795619424000,"known":[],"passes":{"mlzWpDJ8_yEZ":1795619424000},"person":"U2","reason":"the fix"}', 1795615824000, 0, 67, 0, NULL, NULL, NULL, 1);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'R-vndlEssSpH', '', 'C90', 'report', 'alert', '', NULL, 'afbaacb280', 'IzN7Piv1ZymN', 'incident', NULL, '{"workspace":"slack:T1","place":"C90","id":"IzN7Piv1ZymN","number":20,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":false,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795616125000,"endsAt":1795616126000,"phases":[{"kind":"timed","start":1795616125000,"end":1795616126000,"share":{"value":"3/10"},"ending":"none","firingUntil":1795702526000}],"failed":null,"counts":"yes","toldIn":"C90","thread":null,"audience":"public","toldBy":"alert","author":"","toldAt":1795616125000,"review":"hzomPS51m7jl","slo":"afbaacb280","mayBeOn":null,"counted":null,"notedIn":null}', 1795616125000, 0, 68, 0, 20, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', 'R-vndlEssSpH', '', 'C90', 'review', 'alert', '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"slack:T1","place":"C90","id":"hzomPS51m7jl","thread":null,"isPrivate":false,"zone":"Asia/Kolkata","link":null}', 1795616125000, 1, 68, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('slack:T1', 'C90', '4oFLADSIDFzH', '', 'C90', 'edit', 'alert', '', NULL, 'afbaacb280', 'IzN7Piv1ZymN', 'incident', '{"workspace":"slack:T1","place":"C90","id":"IzN7Piv1ZymN","review":"hzomPS51m7jl","slo":"afbaacb280","service":null,"objective":null,"phases":[{"kind":"timed","start":1795616125000,"end":1795616126000,"share":{"value":"3/10"},"ending":"none","firingUntil":1795702526000}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C90","thread":null,"audience":"public","toldBy":"alert","author":"","failed":null,"toldAt":1795616125000,"startsAt":1795616125000,"endsAt":1795616126000,"expiresAt":null,"remindAt":null,"number":20,"isLogged":false,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"slack:T1","place":"C90","id":"IzN7Piv1ZymN","review":"hzomPS51m7jl","slo":"afbaacb280","service":null,"objective":null,"phases":[{"kind":"timed","start":1795616125000,"end":1795616425000,"share":{"value":"3/10"},"ending":"known"}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"C90","thread":null,"audience":"public","toldBy":"alert","author":"","failed":null,"toldAt":1795616125000,"startsAt":1795616125000,"endsAt":1795616425000,"expiresAt":null,"remindAt":null,"number":20,"isLogged":false,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', 1795616425000, 0, 69, 0, 20, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'nNaGQEC7_pif', '2001', '3090', 'set', NULL, '', NULL, 'ce74098f42', NULL, 'slo', NULL, '{"workspace":"discord:1001","place":"3090","id":"ce74098f42","key":"parcels","name":"parcels","window":"30d","service":null,"shared":2,"indicator":null,"traffic":null,"scheduled":null,"schedule":null,"removed":0,"revision":1,"history":"[]","target":"99.9","zone":"Pacific/Auckland","setBy":"2001","since":1795616726000}', 1795616726000, 0, 57, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '30904', 'AVg4rHSoXRDK', '2001', '3091', 'policy', NULL, '', NULL, NULL, NULL, 'policy', '{"workspace":"discord:1001","place":"*","text":"Below 10%, only fixes ship.","setBy":"2001","minimum":10,"setIn":"30904","approvers":null}', '{"workspace":"discord:1001","place":"*","text":"Below 10%, only fixes ship.","minimum":10,"approvers":"","setBy":"2001","setIn":"30904"}', 1795616727000, 0, 58, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'gv0UznzKgcZM', '2001', '3090', 'log', NULL, '', NULL, 'ce74098f42', 'ic4HbvNV0x8m', 'incident', NULL, '{"workspace":"discord:1001","place":"3090","id":"ic4HbvNV0x8m","number":17,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":true,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795550400000,"endsAt":1795551000000,"phases":[{"kind":"timed","start":1795550400000,"end":1795551000000,"ending":"known","share":{"value":"1/1"}}],"failed":null,"counts":"yes","toldIn":"3090","thread":null,"audience":"public","toldBy":"member","author":"2001","toldAt":1795616728000,"review":"EcpDLqKS7lnA","slo":"ce74098f42","mayBeOn":null,"counted":null,"notedIn":null}', 1795616728000, 0, 59, 0, 17, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'gv0UznzKgcZM', '2001', '3090', 'review', NULL, '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3090","id":"EcpDLqKS7lnA","thread":null,"isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795616728000, 1, 59, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'psv7SyVuaito', '2002', '3090', 'exclude', NULL, 'the carrier', NULL, 'ce74098f42', 'ic4HbvNV0x8m', 'incident', '{"workspace":"discord:1001","place":"3090","id":"ic4HbvNV0x8m","review":"EcpDLqKS7lnA","slo":"ce74098f42","service":null,"objective":null,"phases":[{"kind":"timed","start":1795550400000,"end":1795551000000,"ending":"known","share":{"value":"1/1"}}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"3090","thread":null,"audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795616728000,"startsAt":1795550400000,"endsAt":1795551000000,"expiresAt":null,"remindAt":null,"number":17,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"discord:1001","place":"3090","id":"ic4HbvNV0x8m","review":"EcpDLqKS7lnA","slo":"ce74098f42","service":null,"objective":null,"phases":[{"kind":"timed","start":1795550400000,"end":1795551000000,"ending":"known","share":{"value":"1/1"}}],"counts":"excluded","severity":null,"lead":null,"note":"","toldIn":"3090","thread":null,"audience":"public","toldBy":"member","author":"2001","failed":null,"toldAt":1795616728000,"startsAt":1795550400000,"endsAt":1795551000000,"expiresAt":null,"remindAt":null,"number":17,"isLogged":true,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', 1795616730000, 0, 60, 0, 17, NULL, '2001', 1);
INSERT INTO public.changes VALUES ('discord:1001', '3090', '37QXfTmtu9F0', '2002', '3090', 'set', NULL, '', NULL, 'ce74098f42', NULL, 'slo', '{"workspace":"discord:1001","place":"3090","key":"parcels","name":"parcels","target":"99.9","window":"30d","zone":"Pacific/Auckland","shared":2,"setBy":"2001","since":1795616726000,"removed":0,"revision":1,"history":"[]","indicator":null,"traffic":null,"formerKeys":null,"scheduled":null,"schedule":null,"id":"ce74098f42","service":null}', '{"workspace":"discord:1001","place":"3090","key":"parcels","name":"parcels","target":"99","window":"30d","zone":"UTC","shared":2,"setBy":"2002","since":1795616731000,"removed":0,"revision":2,"history":"[{\"name\":\"parcels\",\"target\":\"99.9\",\"window\":\"30d\",\"zone\":\"Pacific/Auckland\",\"shared\":2,\"since\":1795616726000,\"removed\":0,\"indicator\":null,\"traffic\":null,\"scheduled\":null,\"schedule\":null,\"until\":2}]","indicator":null,"traffic":null,"formerKeys":null,"scheduled":null,"schedule":null,"id":"ce74098f42","service":null}', 1795616731000, 0, 61, 1, NULL, NULL, NULL, 1);
INSERT INTO public.changes VALUES ('discord:1001', '3090', '_-GW9XmtFkK-', '2002', '3090', 'freeze', NULL, 'the launch', NULL, 'ce74098f42', NULL, 'freeze', NULL, '{"workspace":"discord:1001","place":"3090","since":1795616732000,"until":1795875932000,"person":"2002","reason":"the launch","id":"iahJV-N_Ovri","slo":"ce74098f42","isAnnounced":true}', 1795616732000, 0, 62, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '3091', 'wtNvIbKFPg1h', '2001', '3091', 'freeze', NULL, 'holidays', NULL, NULL, NULL, 'freeze', NULL, '{"workspace":"discord:1001","place":"3091","since":1797678000000,"until":1798887600000,"person":"2001","reason":"holidays","id":"Js0tGhSYoyBe","slo":null,"isAnnounced":false}', 1795616733000, 0, 63, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'YGDuUzWc9jfG', '2002', '3090', 'override', NULL, 'the fix', NULL, 'ce74098f42', NULL, 'override', NULL, '{"workspace":"discord:1001","place":"3090","id":"ce74098f42","since":1795616734000,"until":1795620334000,"known":[],"passes":{"iahJV-N_Ovri":1795620334000},"person":"2002","reason":"the fix"}', 1795616734000, 0, 64, 0, NULL, NULL, NULL, 1);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'SCI-ofQOoUM6', '', '3090', 'report', 'alert', '', NULL, 'ce74098f42', '_5Xz60YNw3KQ', 'incident', NULL, '{"workspace":"discord:1001","place":"3090","id":"_5Xz60YNw3KQ","number":18,"service":null,"objective":null,"severity":null,"lead":null,"note":"","isLogged":false,"isRemoved":false,"expiresAt":null,"remindAt":null,"startsAt":1795617035000,"endsAt":1795617036000,"phases":[{"kind":"timed","start":1795617035000,"end":1795617036000,"share":{"value":"3/10"},"ending":"none","firingUntil":1795703436000}],"failed":null,"counts":"yes","toldIn":"3090","thread":null,"audience":"public","toldBy":"alert","author":"","toldAt":1795617035000,"review":"xkgR5ChZX3Pc","slo":"ce74098f42","mayBeOn":null,"counted":null,"notedIn":null}', 1795617035000, 0, 65, 0, 18, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'SCI-ofQOoUM6', '', '3090', 'review', 'alert', '', NULL, NULL, NULL, 'review', NULL, '{"workspace":"discord:1001","place":"3090","id":"xkgR5ChZX3Pc","thread":null,"isPrivate":false,"zone":"Pacific/Auckland","link":null}', 1795617035000, 1, 65, 0, NULL, NULL, NULL, 0);
INSERT INTO public.changes VALUES ('discord:1001', '3090', 'BcEU64ryTidF', '', '3090', 'edit', 'alert', '', NULL, 'ce74098f42', '_5Xz60YNw3KQ', 'incident', '{"workspace":"discord:1001","place":"3090","id":"_5Xz60YNw3KQ","review":"xkgR5ChZX3Pc","slo":"ce74098f42","service":null,"objective":null,"phases":[{"kind":"timed","start":1795617035000,"end":1795617036000,"share":{"value":"3/10"},"ending":"none","firingUntil":1795703436000}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"3090","thread":null,"audience":"public","toldBy":"alert","author":"","failed":null,"toldAt":1795617035000,"startsAt":1795617035000,"endsAt":1795617036000,"expiresAt":null,"remindAt":null,"number":18,"isLogged":false,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', '{"workspace":"discord:1001","place":"3090","id":"_5Xz60YNw3KQ","review":"xkgR5ChZX3Pc","slo":"ce74098f42","service":null,"objective":null,"phases":[{"kind":"timed","start":1795617035000,"end":1795617335000,"share":{"value":"3/10"},"ending":"known"}],"counts":"yes","severity":null,"lead":null,"note":"","toldIn":"3090","thread":null,"audience":"public","toldBy":"alert","author":"","failed":null,"toldAt":1795617035000,"startsAt":1795617035000,"endsAt":1795617335000,"expiresAt":null,"remindAt":null,"number":18,"isLogged":false,"isRemoved":false,"counted":null,"notedIn":null,"mayBeOn":null,"postmortemWaiver":null,"joinedInto":null}', 1795617335000, 0, 66, 0, 18, NULL, NULL, 0);


--
-- Data for Name: claims; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.claims VALUES ('discord:1001', 'edit/59849942/0', 1795498260000);
INSERT INTO public.claims VALUES ('slack:T1', 'edit/59849942/0', 1795498260000);
INSERT INTO public.claims VALUES ('slack:T1', 'edit/59850240/0', 1795507201000);
INSERT INTO public.claims VALUES ('slack:T1', 'edit/59850240/1', 1795507201000);
INSERT INTO public.claims VALUES ('slack:T1', 'edit/59850242/0', 1795507270000);
INSERT INTO public.claims VALUES ('discord:1001', 'edit/59850247/0', 1795507430000);
INSERT INTO public.claims VALUES ('slack:T1', 'edit/59850247/0', 1795507430000);
INSERT INTO public.claims VALUES ('slack:T1', 'edit/59850247/1', 1795507430000);
INSERT INTO public.claims VALUES ('slack:T1', 'edit/59850247/2', 1795507430000);
INSERT INTO public.claims VALUES ('discord:1001', 'practice/2002/made/repair-availability/e86tvz/e86tvz', 1795507441000);
INSERT INTO public.claims VALUES ('slack:T1', 'practice/U1/made/burn-rate/1hk9sw1/1hk9sw1', 1795507441000);
INSERT INTO public.claims VALUES ('discord:1001', 'practice/2002/reliability/million-hours/16lxc7h', 1795507443000);
INSERT INTO public.claims VALUES ('slack:T1', 'practice/U1/performance-metrics/wider-is-not-shorter/piwuyr', 1795507443000);
INSERT INTO public.claims VALUES ('deliveries', 'discord/4001', 1795507500000);
INSERT INTO public.claims VALUES ('deliveries', 'slack/Ev1', 1795507500000);


--
-- Data for Name: documents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.documents VALUES ('slack:T1', 'restore', 'C10', 'restore.md', 'Restore a namespace', 'fA_2yHbO72hLPAnl', 'U1', NULL, '2026-03-12', NULL, NULL, NULL, NULL, 0, 1, 1795522200000, 'Run `velero restore create`.', NULL);
INSERT INTO public.documents VALUES ('discord:1001', 'restore', '3010', 'restore.md', 'Restore a namespace', 'fA_2yHbO72hLPAnl', '2001', NULL, '2026-03-12', NULL, NULL, NULL, NULL, 1, 1, 1795522200000, 'Run `velero restore create`.', NULL);
INSERT INTO public.documents VALUES ('slack:T1', 'c75e61944807', 'C90', 'reviews/postmortem-2026-11-10.md', 'Postmortem: wallet', '-ZJmVlyjU4hzhpDv', 'U1', NULL, '2026-11-10', NULL, '9iWB7P4Z2Lr2', 'C90', 6, 1, 1, 1795608147000, '# Postmortem: wallet

The pool ran dry at the morning peak.
', NULL);
INSERT INTO public.documents VALUES ('discord:1001', '66013dc1ea85', '3090', 'reviews/postmortem-2026-11-10.md', 'Postmortem: wallet', '-ZJmVlyjU4hzhpDv', '2001', NULL, '2026-11-10', NULL, 'O2yHlFSPTa6D', '3090', 6, 1, 1, 1795608147000, '# Postmortem: wallet

The pool ran dry at the morning peak.
', NULL);


--
-- Data for Name: forgotten_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.forgotten_people VALUES ('slack:T1', 'PRhm26gCStgLSdpYBmqvg7sbWLoxYEIy6pMA0r7Se_U', 1795597200000);
INSERT INTO public.forgotten_people VALUES ('discord:1001', 'YXM-iGkajkrosJu4ArsltDYF2PcR-lUpK4h8TcOVz3k', 1795597200000);


--
-- Data for Name: freezes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.freezes VALUES ('slack:T1', 'C90', 'mlzWpDJ8_yEZ', 'afbaacb280', 'U2', 'the launch', 1795615822000, 1795875022000, 1);
INSERT INTO public.freezes VALUES ('slack:T1', 'C91', 'uL2jFy_MBLz5', NULL, 'U1', 'holidays', 1797705000000, 1798914600000, 0);
INSERT INTO public.freezes VALUES ('discord:1001', '3090', 'iahJV-N_Ovri', 'ce74098f42', '2002', 'the launch', 1795616732000, 1795875932000, 1);
INSERT INTO public.freezes VALUES ('discord:1001', '3091', 'Js0tGhSYoyBe', NULL, '2001', 'holidays', 1797678000000, 1798887600000, 0);


--
-- Data for Name: holds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.holds VALUES ('slack:T1', 'C971', 'N51X4N6HC-Uo', NULL, 'unsaved', NULL, NULL, 1795608615000, 1795695015000, NULL, NULL);
INSERT INTO public.holds VALUES ('discord:1001', '30971', 'xpU1LJASH8iL', NULL, 'unsaved', NULL, NULL, 1795608615000, 1795695015000, NULL, NULL);


--
-- Data for Name: homes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.homes VALUES ('slack:T2', 'C20');


--
-- Data for Name: installations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.installations VALUES ('slack:T1', NULL, 'cc6234ce', '_kTOIg9cujU3-lLhf9kz3d3qLDgQaNZOUof7rK3o-qAVPklxa0XhJB1E0bniHfZ57X9Z7iGvxSFK39f9UIYqivnN2ZS-IFUuaETifeGo3egFr8_y44FY5TjCgzPniljRtxOFJXYkwcZ5ZytM_jmO4l1McMH_0Vc6eIht9cFRA1k4M6jHw43DbOovtqUHHICC-oc87yEaZULV99ZY', 1795507500000);
INSERT INTO public.installations VALUES ('slack:E1', NULL, 'cc6234ce', 'i17I2vuCm8wcb7-PqNFk7SvyRAPGREwbVHMLiryEmDqx7XcuIO7Utu_03QR1eiCCRT15pYTqiDTn9BOA1u51xoClE6yOrSKAgHG0Gb25j8_7hjdCqwYBHtT3jHVZDVyTJyuKTh7OriU--DH7z27te8DzhM3Zz2IMXO_SJs6wrcBxVLLQWgbkojsyvyWL_n06_nzWCo1iACzmznP9TTWZXhY', 1795507500000);
INSERT INTO public.installations VALUES ('slack:T2', 'slack:E1', NULL, NULL, 1795507500000);


--
-- Data for Name: leases; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.leases VALUES ('discord:application:5001', 'gateway', '7a520a6e-cfa2-44f8-8c70-7a53c57e9994', 8104765406819);
INSERT INTO public.leases VALUES ('slack:T1', 'refresh', '830ae822-892d-4f26-8fa3-edce2f421464', 8104765406820);


--
-- Data for Name: lines; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.1', 'old.fIiIfTeCoILu', '4011', NULL, 'timeline', 'errors start', 'start', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795395720000, 1795522200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.2', 'old.fIiIfTeCoILu', '4011', NULL, 'timeline', 'on-call paged', 'detected', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795396200000, 1795522200000, NULL, 2, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.3', 'old.fIiIfTeCoILu', '4011', NULL, 'timeline', 'rollback started', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795397400000, 1795522200000, NULL, 3, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.4', 'old.fIiIfTeCoILu', '4011', NULL, 'timeline', 'recovered', 'end', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795398540000, 1795522200000, NULL, 4, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.5', 'old.fIiIfTeCoILu', '4011', NULL, 'cause', 'two primaries took writes', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795522200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.6', 'old.fIiIfTeCoILu', '4011', NULL, 'action', 'add fencing, db team, by Friday', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795522200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.7', 'old.fIiIfTeCoILu', '4011', NULL, 'action', 'alert on replication lag', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795522200000, NULL, 2, 1, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.8', 'old.fIiIfTeCoILu', '4011', NULL, 'action', 'rewrite it all', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795522200000, NULL, 3, 0, 0, 1, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.9', 'old.fIiIfTeCoILu', '4011', NULL, 'lesson', 'Zoë''s "failover" drill 🦊 was overdue', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795522200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.10', 'old.5ii4UUXKPPJg', '4012', NULL, 'timeline', 'errors start', 'start', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795291200000, 1795522200000, 1827058200000, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.11', 'old.5ii4UUXKPPJg', '4012', NULL, 'timeline', 'on-call paged', 'detected', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795291500000, 1795522200000, 1827058200000, 2, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.12', 'old.5ii4UUXKPPJg', '4012', NULL, 'timeline', 'recovered', 'end', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795292400000, 1795522200000, 1827058200000, 3, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.13', 'old.5ii4UUXKPPJg', '4012', NULL, 'cause', 'an expired certificate', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795522200000, 1827058200000, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3010', 'old.14', 'old.5ii4UUXKPPJg', '4012', NULL, 'action', 'renew certificates automatically', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795522200000, 1827058200000, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3020', 'old.15', 'old.xqeGA_4WkM_6', '420', NULL, 'timeline', 'errors start', 'start', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795471320000, 1795525200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3020', 'old.16', 'old.xqeGA_4WkM_6', '420', NULL, 'timeline', 'on-call paged', 'detected', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795471800000, 1795525200000, NULL, 2, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3020', 'old.17', 'old.xqeGA_4WkM_6', '420', NULL, 'timeline', 'recovered', 'end', NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, 1795473120000, 1795525200000, NULL, 3, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3020', 'old.18', 'old.xqeGA_4WkM_6', '420', NULL, 'cause', 'the disk filled up', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795525200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3020', 'old.19', 'old.xqeGA_4WkM_6', '420', NULL, 'action', 'add a disk alert', NULL, '', '2026-11-27', NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795525200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3050', 'old.21', 'old.P1fA-iJMEMbM', '450', NULL, 'unsorted', 'the cache was cold', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795525200000, 1798117200000, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3061', 'old.22', 'old.rOOHfTEFKf4O', NULL, '3060', 'cause', 'the queue was full', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795532400000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.1', 'old.oA-IlVk206N6', NULL, NULL, 'timeline', 'errors start', 'start', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795422720000, 1795522200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.2', 'old.oA-IlVk206N6', NULL, NULL, 'timeline', 'on-call paged', 'detected', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795423200000, 1795522200000, NULL, 2, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.3', 'old.oA-IlVk206N6', NULL, NULL, 'timeline', 'rollback started', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795424400000, 1795522200000, NULL, 3, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.4', 'old.oA-IlVk206N6', NULL, NULL, 'timeline', 'recovered', 'end', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795425540000, 1795522200000, NULL, 4, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.5', 'old.oA-IlVk206N6', NULL, NULL, 'cause', 'two primaries took writes', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795522200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.6', 'old.oA-IlVk206N6', NULL, NULL, 'action', 'add fencing, db team, by Friday', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795522200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.7', 'old.oA-IlVk206N6', NULL, NULL, 'action', 'alert on replication lag', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795522200000, NULL, 2, 1, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.8', 'old.oA-IlVk206N6', NULL, NULL, 'action', 'rewrite it all', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795522200000, NULL, 3, 0, 0, 1, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.9', 'old.oA-IlVk206N6', NULL, NULL, 'lesson', 'Zoë''s "failover" drill 🦊 was overdue', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795522200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.10', 'old.EIGb2lkNCMPL', NULL, NULL, 'timeline', 'errors start', 'start', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795318200000, 1795522200000, 1827058200000, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.11', 'old.EIGb2lkNCMPL', NULL, NULL, 'timeline', 'on-call paged', 'detected', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795318500000, 1795522200000, 1827058200000, 2, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.12', 'old.EIGb2lkNCMPL', NULL, NULL, 'timeline', 'recovered', 'end', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795319400000, 1795522200000, 1827058200000, 3, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.13', 'old.EIGb2lkNCMPL', NULL, NULL, 'cause', 'an expired certificate', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795522200000, 1827058200000, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C10', 'old.14', 'old.EIGb2lkNCMPL', NULL, NULL, 'action', 'renew certificates automatically', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795522200000, 1827058200000, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C40', 'old.15', 'old.PuSphnYUsQll', NULL, NULL, 'timeline', 'errors start', 'start', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795498320000, 1795525200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C40', 'old.16', 'old.PuSphnYUsQll', NULL, NULL, 'timeline', 'on-call paged', 'detected', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795498800000, 1795525200000, NULL, 2, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C40', 'old.17', 'old.PuSphnYUsQll', NULL, NULL, 'timeline', 'recovered', 'end', NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, 1795500120000, 1795525200000, NULL, 3, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C40', 'old.18', 'old.PuSphnYUsQll', NULL, NULL, 'cause', 'the disk filled up', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795525200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C40', 'old.19', 'old.PuSphnYUsQll', NULL, NULL, 'action', 'add a disk alert', NULL, '', '2026-11-27', NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795525200000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C50', 'old.21', 'old.OZONAzrFWJjI', '450', NULL, 'unsorted', 'the cache was cold', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795525200000, 1798117200000, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C61', 'old.22', 'old.lhOuES3-O15x', NULL, 'C60', 'cause', 'the queue was full', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795532400000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C70', 'RE6jJVGYjf5p', 'MxDGD9fxExJx', NULL, NULL, 'cause', 'the walrus queue jammed after a migration', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795608009000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C70', 'tZ0L_cEyJgJn', 'MxDGD9fxExJx', NULL, NULL, 'action', 'add a queue alert', NULL, 'Dana', '2026-12-04', NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795608012000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3070', 'MmJtyakLOlvj', 'N5Bz9gxpPVxQ', NULL, NULL, 'cause', 'the walrus queue jammed after a migration', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795608009000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3070', 'SFxPL27WRicw', 'N5Bz9gxpPVxQ', NULL, NULL, 'action', 'add a queue alert', NULL, 'Dana', '2026-12-04', NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795608012000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C90', 'o6GHQmx93eWq', '9iWB7P4Z2Lr2', NULL, NULL, 'cause', 'the connection pool was too small', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795608129000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C90', 'm_THC3BUCBmO', '9iWB7P4Z2Lr2', NULL, NULL, 'decision', 'we keep one pool for each region', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795608132000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C90', 'JPOXFMbxB5Z_', '9iWB7P4Z2Lr2', NULL, NULL, 'action', 'add a pool alert', NULL, ' and ', '2026-12-11', NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795608135000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C90', 'ClBdXxi5V0yX', 'KtHxUO238aa9', NULL, NULL, 'repeats', '#6', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795608153000, NULL, 1, 0, 0, 0, 'fT-V8fpPSw1s');
INSERT INTO public.lines VALUES ('slack:T1', 'C902', 'aD816az4YQgh', 'rmE-dwdXAPvb', NULL, NULL, 'action', 'write a failover guide', NULL, 'Dana', '2026-12-18', NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795608162000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('slack:T1', 'C901', 'sry3l2ku82T8', 'msFSczDBTSj_', NULL, NULL, 'cause', 'a bad certificate', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'U1', NULL, NULL, 1795608177000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3090', 'zbm6ev8ij_BO', 'O2yHlFSPTa6D', NULL, NULL, 'cause', 'the connection pool was too small', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795608129000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3090', 'KdnZ3B7gjS8l', 'O2yHlFSPTa6D', NULL, NULL, 'decision', 'we keep one pool for each region', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795608132000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3090', 'K8utPeeq7C6z', 'O2yHlFSPTa6D', NULL, NULL, 'action', 'add a pool alert', NULL, ' and ', '2026-12-11', NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795608135000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '3090', 'Sw_yRCLrY6Ei', '8V-7568vJmWi', NULL, NULL, 'repeats', '#6', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795608153000, NULL, 1, 0, 0, 0, '3H0FL_llJPWH');
INSERT INTO public.lines VALUES ('discord:1001', '30902', '6o-MtF_QSlVY', 'BYdUQX5Ph4nu', NULL, NULL, 'action', 'write a failover guide', NULL, 'Dana', '2026-12-18', NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795608162000, NULL, 1, 0, 0, 0, NULL);
INSERT INTO public.lines VALUES ('discord:1001', '30901', 'x5rCUJGY-3vM', 'Tu99b16x1G5-', NULL, NULL, 'cause', 'a bad certificate', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2001', NULL, NULL, 1795608177000, NULL, 1, 0, 0, 0, NULL);


--
-- Data for Name: messages; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.messages VALUES ('discord:1001', '3001', '3001', '4001', '1', 'U1', 'why did it fail?', 'The disk filled up.', 1, 1, 1795525200000);
INSERT INTO public.messages VALUES ('slack:T1', 'C1', 'C1', '1795507400.000100', '1', 'U1', 'why did it fail?', 'The disk filled up.', 1, 1, 1795525200000);


--
-- Data for Name: missed_talk; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.missed_talk VALUES ('discord:1001', '3010', 'stopped', 1795590000000, 1795590060000, 0);
INSERT INTO public.missed_talk VALUES ('slack:T1', 'C10', 'stopped', 1795590000000, 1795590060000, 0);


--
-- Data for Name: muted; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.muted VALUES ('slack:T1', 'C401');
INSERT INTO public.muted VALUES ('discord:1001', '30201');


--
-- Data for Name: nines_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.nines_schema VALUES (39);


--
-- Data for Name: overrides; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.overrides VALUES ('slack:T1', 'C70', '327fbcafc9', '[{"incident":"sJtQ88RsSJ9W","from":1795593600000,"to":1795596600000,"length":3000000,"share":"1/1","failed":null,"isTimed":true}]', 'U1', 'shipping the fix', 1795608021000, 1795615221000, NULL);
INSERT INTO public.overrides VALUES ('discord:1001', '3070', '7917cb57cd', '[{"incident":"pVdaF8AVqUey","from":1795593600000,"to":1795596600000,"length":3000000,"share":"1/1","failed":null,"isTimed":true}]', '2001', 'shipping the fix', 1795608021000, 1795615221000, NULL);
INSERT INTO public.overrides VALUES ('slack:T1', 'C90', 'afbaacb280', '[]', 'U2', 'the fix', 1795615824000, 1795619424000, '{"mlzWpDJ8_yEZ":1795619424000}');
INSERT INTO public.overrides VALUES ('discord:1001', '3090', 'ce74098f42', '[]', '2002', 'the fix', 1795616734000, 1795620334000, '{"iahJV-N_Ovri":1795620334000}');


--
-- Data for Name: past_readings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.past_readings VALUES ('slack:T1', 'C10', 'team', 'done', NULL, 'U1', 'C10', 'Europe/Berlin', '', NULL, 1795608000000, 1793016000000, 1793016000000, 0, 1795608000000, 1795608000000, 1793016000000, 1, 12, 0, 0, 0);
INSERT INTO public.past_readings VALUES ('discord:1001', '3010', 'team', 'done', NULL, '2001', '3010', 'Europe/Berlin', '', NULL, 1795608000000, 1793016000000, 1793016000000, 0, 1795608000000, 1795608000000, 1793016000000, 1, 12, 0, 0, 0);


--
-- Data for Name: people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.people VALUES ('discord:1001', '2001', 'Pacific/Auckland', 0);
INSERT INTO public.people VALUES ('discord:1001', '2003', NULL, 0);
INSERT INTO public.people VALUES ('discord:1001', '2004', NULL, 1);
INSERT INTO public.people VALUES ('slack:T1', 'O''Brien "Zoë" 🦊', 'Europe/London', 0);
INSERT INTO public.people VALUES ('slack:T1', 'U1', 'Asia/Kolkata', 0);
INSERT INTO public.people VALUES ('slack:T1', 'U4', 'America/St_Johns', 1);
INSERT INTO public.people VALUES ('slack:T1', 'U6', NULL, 1);


--
-- Data for Name: places; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.places VALUES ('discord:1001', '3009', '', 'unknown', NULL, 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3010', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3011', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3020', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3050', '', 'unknown', NULL, 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3060', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3061', '', 'unknown', NULL, 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3070', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30701', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30702', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3080', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3090', '3090', 'public', NULL, 1795608123000, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30901', '30901', 'public', NULL, 1795608210000, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30902', '30902', 'public', NULL, 1795608168000, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30903', '30903', 'private', NULL, 1795608198000, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30904', '30904', 'public', NULL, 1795608213000, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30905', 'incidents', 'public', NULL, 1795608216000, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30906', '30906', 'private', NULL, 1795608201000, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '3095', 'parcels', 'public', NULL, 1795608604000, NULL, 0);
INSERT INTO public.places VALUES ('discord:1001', '30951', 'parcel-leads', 'private', NULL, 1795608604000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C10', '', 'unknown', NULL, 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C11', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C40', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C50', '', 'unknown', NULL, 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C60', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C61', '', 'unknown', NULL, 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C70', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C701', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C702', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C80', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C9', '', 'unknown', 'upgrade', 0, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C90', 'C90', 'public', NULL, 1795608123000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C901', 'C901', 'public', NULL, 1795608210000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C902', 'C902', 'public', NULL, 1795608168000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C903', 'C903', 'private', NULL, 1795608198000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C904', 'C904', 'public', NULL, 1795608213000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C905', 'incidents', 'public', NULL, 1795608216000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C906', 'C906', 'private', NULL, 1795608201000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C95', 'parcels', 'public', NULL, 1795608600000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T1', 'C951', 'parcel-leads', 'private', NULL, 1795608600000, NULL, 0);
INSERT INTO public.places VALUES ('slack:T3', 'C1', '', 'unknown', NULL, 0, NULL, 0);


--
-- Data for Name: policies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.policies VALUES ('slack:T1', 'C9', 'Fixes only.', 'U1', 25, NULL, NULL);
INSERT INTO public.policies VALUES ('discord:1001', '3009', 'Fixes only.', '2001', 25, NULL, NULL);
INSERT INTO public.policies VALUES ('slack:T1', '*', 'Below 10%, only fixes ship.', 'U1', 10, 'C904', '');
INSERT INTO public.policies VALUES ('discord:1001', '*', 'Below 10%, only fixes ship.', '2001', 10, '30904', '');


--
-- Data for Name: postmortems; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.postmortems VALUES ('slack:T1', 'C70', 'q2MC9p9BFJ-_', 'MxDGD9fxExJx', NULL, '# The walrus queue jammed

## Summary

A migration locked the table, and the walrus queue jammed behind it.

## Lessons

Rehearse migrations on a copy.
', '{"lines":[],"slos":[],"documents":[],"hasSeries":false}', '{"sJtQ88RsSJ9W":["#1","24ELyl"],"RE6jJVGYjf5p":["Cause 1","troFUx"],"tZ0L_cEyJgJn":["Action 1","q3_fM6"]}', '{"RE6jJVGYjf5p":["No2B-pcb","br5X9LjN"]}', 'U1', 1795608018000, 0, NULL);
INSERT INTO public.postmortems VALUES ('discord:1001', '3070', 'tFCPspnk71cD', 'N5Bz9gxpPVxQ', NULL, '# The walrus queue jammed

## Summary

A migration locked the table, and the walrus queue jammed behind it.

## Lessons

Rehearse migrations on a copy.
', '{"lines":[],"slos":[],"documents":[],"hasSeries":false}', '{"pVdaF8AVqUey":["#1","69lHUt"],"MmJtyakLOlvj":["Cause 1","troFUx"],"SFxPL27WRicw":["Action 1","q3_fM6"]}', '{"MmJtyakLOlvj":["No2B-pcb","br5X9LjN"]}', '2001', 1795608018000, 0, NULL);
INSERT INTO public.postmortems VALUES ('slack:T1', 'C90', 'rOQZeFHQJnYE', '9iWB7P4Z2Lr2', NULL, '# Postmortem: wallet

The pool ran dry at the morning peak.
', '{"lines":[],"slos":[],"documents":[],"hasSeries":false}', '{"fT-V8fpPSw1s":["#6","GLobRE"],"o6GHQmx93eWq":["Cause 1","Wz-Q4N"],"m_THC3BUCBmO":["Decision 1","1ncyQx"],"JPOXFMbxB5Z_":["Action 1","Fwkdje"]}', '{}', 'U1', 1795608141000, 0, NULL);
INSERT INTO public.postmortems VALUES ('slack:T1', 'C903', 'JX1HqLOgX0d2', 'zHyPMqGWyf3y', NULL, '# Postmortem: vault

A key expired.
', '{"lines":[],"slos":[],"documents":[],"hasSeries":false}', '{"N_RJvh4uald5":["#11","WpC11A"]}', '{}', 'U1', 1795608192000, 0, NULL);
INSERT INTO public.postmortems VALUES ('slack:T1', 'C906', 'FylpuqvGEnbD', 'MQX10VvBcNpN', NULL, '# Postmortem: keys

A rotation failed.
', '{"lines":[],"slos":[],"documents":[],"hasSeries":false}', '{"8pT5qLk4C7dF":["#12","IEEpae"]}', '{}', 'U1', 1795608207000, 0, NULL);
INSERT INTO public.postmortems VALUES ('discord:1001', '3090', '2_6p2KPiKG_w', 'O2yHlFSPTa6D', NULL, '# Postmortem: wallet

The pool ran dry at the morning peak.
', '{"lines":[],"slos":[],"documents":[],"hasSeries":false}', '{"3H0FL_llJPWH":["#6","8yw2sG"],"zbm6ev8ij_BO":["Cause 1","Wz-Q4N"],"KdnZ3B7gjS8l":["Decision 1","1ncyQx"],"K8utPeeq7C6z":["Action 1","UPv7Nd"]}', '{}', '2001', 1795608141000, 0, NULL);
INSERT INTO public.postmortems VALUES ('discord:1001', '30903', 'vTfwiZ03Tf6G', 'ptL5iLozQSMi', NULL, '# Postmortem: vault

A key expired.
', '{"lines":[],"slos":[],"documents":[],"hasSeries":false}', '{"ywDVRU_b4PmN":["#11","yzTMuL"]}', '{}', '2001', 1795608192000, 0, NULL);
INSERT INTO public.postmortems VALUES ('discord:1001', '30906', 'S95riI3JmaGo', 'F6GeRhWChCGR', NULL, '# Postmortem: keys

A rotation failed.
', '{"lines":[],"slos":[],"documents":[],"hasSeries":false}', '{"6XskmKEJIg3k":["#12","7dbNRk"]}', '{}', '2001', 1795608207000, 0, NULL);


--
-- Data for Name: posts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.posts VALUES ('slack:T1', 'Yu1l0QyLAwvR6BUaebCcQz', 'C8', '2026-11-23', 'skipped', 'missed', NULL, NULL, 1795402800000, 'de1b3aa6', 1795411860000, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO public.posts VALUES ('discord:1001', 'qPv9-Af4XkpiJ-i5BIVm9x', '3001', '2026-11-23', 'revealed', NULL, 'state-machines/turned-away-by-a-failed-saga', 'qPv9-Af4XkpiJ-i5BIVm9x', 1795411800000, NULL, NULL, 1795411860000, NULL, 1795411860000, '3001/2026-11-23', 1795498260000, 1795498260000, 4, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'dkPs28FA4uMA5GAz4NpF4C', 'C1', '2026-11-23', 'revealed', NULL, 'durability/synchronous-yet-stale', 'dkPs28FA4uMA5GAz4NpF4C', 1795420800000, NULL, NULL, 1795420801000, NULL, 1795420801000, 'C1/2026-11-23', 1795507201000, 1795507201000, 5, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'e_Zgye6-hnVAl00PQ-mGyv', 'C4', '2026-11-23', 'skipped', 'refused: channel_is_archived', 'fault-tolerance/concurrency-limit-is-no-rate-limit', 'e_Zgye6-hnVAl00PQ-mGyv', 1795420800000, 'de1b3aa6', 1795421705000, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'LouHM5zxwXcEKx9Ek-c2Gf', 'C5', '2026-11-23', 'revealed', NULL, 'durability/synchronous-yet-stale', 'LouHM5zxwXcEKx9Ek-c2Gf', 1795420800000, NULL, NULL, 1795420801000, NULL, 1795420801000, 'C5/2026-11-23', 1795507201000, 1795507201000, 0, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'SIyt35FvqDSe6dzZYi9kkT', 'C6', '2026-11-23', 'unknown', 'no-answer: timeout', 'state-machines/zero-rows', 'SIyt35FvqDSe6dzZYi9kkT', 1795420800000, 'de1b3aa6', 1795420801000, 1795420801000, NULL, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'sV8c3HXtdzUZWPjZ_sTIIS', 'C7', '2026-11-23', 'skipped', 'missed', NULL, NULL, 1795435200000, 'de1b3aa6', 1795498260000, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'Z9V6nNUcj6bK-lI_y495y_', 'C8', '2026-11-24', 'skipped', 'missed', NULL, NULL, 1795489200000, 'de1b3aa6', 1795498260000, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO public.posts VALUES ('discord:1001', 'zVNhO1M5hJU-4tIFKXBU1M', '3001', '2026-11-24', 'posted', NULL, 'network-partitions/what-rules-out-two-primaries', 'zVNhO1M5hJU-4tIFKXBU1M', 1795498200000, NULL, NULL, 1795498260000, NULL, 1795498260000, '3001/2026-11-24', 1795584660000, NULL, 1, 1795507435000);
INSERT INTO public.posts VALUES ('slack:T1', 'JNStAb7q6ErVfh-UDgdIKI', 'C1', '2026-11-24', 'revealed', NULL, 'scalability/sigterm-is-not-silence', 'JNStAb7q6ErVfh-UDgdIKI', 1795507200000, NULL, NULL, 1795507201000, NULL, 1795507201000, 'C1/2026-11-24', 1795507411000, 1795507430000, 4, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'cnsJ3aU57q_Sg6lH-RoAzL', 'C5', '2026-11-24', 'due', NULL, 'consistency-models/no-bound-on-eventually', 'cnsJ3aU57q_Sg6lH-RoAzL', 1795507200000, 'de1b3aa6', 1795507201000, NULL, 1795528801000, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'C-9tqTd1pwK63koGktXQU-', 'C6', '2026-11-24', 'due', 'refused: not_in_channel', 'consistency-models/odds-of-going-back', 'C-9tqTd1pwK63koGktXQU-', 1795507200000, 'de1b3aa6', 1795507201000, NULL, 1795507501000, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'YjDdZplvsAuEfJuKEr5YCk', 'C1', '2026-11-25', 'skipped', 'asked', NULL, NULL, 1795593600000, '', 1795507380000, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'UuAZA36pfQj1tSnsFTQX11', 'C1', 'now-1795507410000-U1', 'revealed', NULL, 'fault-tolerance/backoff-under-lasting-overload', 'UuAZA36pfQj1tSnsFTQX11', 1795507410000, NULL, NULL, 1795507410000, NULL, 1795507410000, 'C1/now-1795507410000-U1', 1795507411000, 1795507430000, 0, NULL);
INSERT INTO public.posts VALUES ('slack:T1', 'ISvTe7xmeSN5k64UwfLOI2', 'C1', 'now-1795507411000-U1', 'posted', NULL, 'made/littles-law/1c4pqs7', 'ISvTe7xmeSN5k64UwfLOI2', 1795507411000, NULL, NULL, 1795507411000, NULL, 1795507411000, 'C1/now-1795507411000-U1', 1795593811000, NULL, 3, 1795507435000);
INSERT INTO public.posts VALUES ('slack:T1', 'Q7MtMOg9ElBWFONwIA7B94', 'C7', '2026-11-24', 'claimed', NULL, 'reliability/one-millisecond-an-hour', 'Q7MtMOg9ElBWFONwIA7B94', 1795521600000, 'de1b3aa6', 1795521600000, 1795521600000, NULL, NULL, NULL, NULL, NULL, 0, NULL);


--
-- Data for Name: removals; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.removals VALUES ('slack:T3', 'slack:E1', 1795522200000);


--
-- Data for Name: reports; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reports VALUES ('slack:T1', 'a925dc115747', 'C1', 'U1', 'quorum', 'It''s "wrong":
O''Brien''s \ 100% 🦊 of it;
	not -- half', '', 1795507560000);
INSERT INTO public.reports VALUES ('slack:T1', 'f0763bea2a88', 'C1', '', 'sli vs slo', 'The table has them swapped', 'Überall "SLI" ↔ "SLO" 🙂', 1795507620000);
INSERT INTO public.reports VALUES ('discord:1001', 'ae7b196183e1', '3001', '2002', 'cap', '''); drop table answers; --', '日本語 עברית $1 ${x}', 1795507680000);


--
-- Data for Name: review_cards; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.review_cards VALUES ('slack:T1', 'C40', 'old.PuSphnYUsQll', '
mmOV2eKIqS
C40#1
', '1795525200.000100', '1795525200.000100', 'Asia/Kolkata', '{}', 'C40/card-D4moWT8EmGvE', 'UyQ8jopLkXK1EfJ39zkDJyw8LvSae8Da3KnUsJOCwo8', 10, NULL, NULL, 1795525200000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3020', 'old.xqeGA_4WkM_6', '
XG0CNdHDHP
3020#1
', '420', '420', 'Pacific/Auckland', '{}', '3020/card-D5Vvp5IovU2F', 'O0tJOW4GuTZPsZ1Q4h0jVQBtv6XMDQDOI_r5AtvLNR4', 10, NULL, NULL, 1795525200000, '420', NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C70', 'MxDGD9fxExJx', '', '470', '470', 'UTC', '{}', 'C70/card-MxDGD9fxExJx', 'NlNC7rgLREc0WG0o60W1-4mFyJs4UMCaonFVZqmEips', 3, NULL, NULL, 1795608015000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C701', 'DlXkd2WLQQXk', '', '472', '472', 'UTC', '{}', 'C701/card-DlXkd2WLQQXk', '9RlBsRPgx0-aKRbNQO9Zkod2L8-F-4dPAB_Rz5GN4Mk', 2, 0, NULL, 1795608027000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C702', '17i4r-5N0tzs', '', '473', '473', 'UTC', '{}', 'C702/card-17i4r-5N0tzs', 'HCjvmWpLlkuyv-MaVdEZZO8gZT5OAeR9ByDiNvUEJzA', 0, NULL, NULL, 1795608036000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3070', 'N5Bz9gxpPVxQ', '', '470', '470', 'UTC', '{}', '3070/card-N5Bz9gxpPVxQ', 'v_9dQspaLJabzv5z4ugubdt1_r7EX7hMCo7Qr9yH3gU', 3, NULL, NULL, 1795608015000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30701', '-oaMsEcNWKmg', '', '472', '472', 'UTC', '{}', '30701/card--oaMsEcNWKmg', 'pQJZI8ud7EmnG4D8Abv5tbsZSWl8TpgOnMB86pZMX1A', 2, 0, NULL, 1795608027000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30702', 'SwVpnxAN0TGc', '', '473', '473', 'UTC', '{}', '30702/card-SwVpnxAN0TGc', 'jGWqwjBfq1tYsyvRKUMxoJuSBUX8adAD2TqZIpE-P74', 0, NULL, NULL, 1795608036000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C80', 'CrHo_EYTdhO7', '', '', '480', 'UTC', '{}', 'C80/card-CrHo_EYTdhO7', 'GUvICAXYOl60xF_CrL3EsbKZtJC3-nKGB5rJSa14d4k', 2, NULL, NULL, 1795608003000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C80', 'xzh0Y7M5jQk3', '', '', '481', 'UTC', '{}', 'C80/card-xzh0Y7M5jQk3', 'vPNz8PyaJpagFqetaufgJ0UO6RI6_dViiDVX3N8jYOo', 2, 0, NULL, 1795608004000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3080', 'LYYWShkuT3JN', '', '', '480', 'UTC', '{}', '3080/card-LYYWShkuT3JN', '2o-ocfvl9Wk1eeRz1qs-DLSCs2GzdHdyWtC0_a7dbCE', 2, NULL, NULL, 1795608008000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3080', 'wGDRgdEA7ikn', '', '', '481', 'UTC', '{}', '3080/card-wGDRgdEA7ikn', 'iMri5oHEpHcsBfK-8UfClRGqX-AqEwUR3tOOBd1k5_o', 2, 0, NULL, 1795608009000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C90', '9iWB7P4Z2Lr2', '', '491', '491', 'UTC', '{}', 'C90/card-9iWB7P4Z2Lr2', 'QuYhLgX_ynHQyA5cuWtS6rMlrOTC8AxEUAXik4Gi7DU', 6, NULL, NULL, 1795608141000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C90', 'KtHxUO238aa9', '9iWB7P4Z2Lr2', '492', '492', 'UTC', '{}', 'C90/card-KtHxUO238aa9', 'X77SlR6XthTdAiip_9DGTJC561Vd9iZZG5XeEGw9ms4', 2, NULL, NULL, 1795608156000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C902', 'rmE-dwdXAPvb', '', '493', '493', 'UTC', '{}', NULL, '', 1, NULL, NULL, 1795608162000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C902', 'G2Ey3QZ7hxwT', '', '494', '494', 'UTC', '{}', 'C902/card-G2Ey3QZ7hxwT', 'XgSgL_YU1T2OQwexkDRqbaNZ2relgPUJKOWE-vlXK5Y', 1, NULL, NULL, 1795608165000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C901', 'msFSczDBTSj_', '', '495', '495', 'UTC', '{}', 'C901/card-msFSczDBTSj_', 'D4LuOyY5laoWNND5R5gbSzRKJ71YMy4Ri8QIehSsr14', 3, NULL, NULL, 1795608183000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C901', 'tBPnqzZBM3y8', '', '496', '496', 'UTC', '{}', 'C901/card-tBPnqzZBM3y8', '67ytT8UITtCd_TKYp0wbuZS8JJKNAypYYF_Hq4diP40', 2, NULL, NULL, 1795608183000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C903', 'zHyPMqGWyf3y', '', '497', '497', 'UTC', '{}', 'C903/card-zHyPMqGWyf3y', 'NztXgyn3hUhpZ1jZBZktzpHNwVUt0rZe6favL9hzJEc', 2, NULL, NULL, 1795608192000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C906', 'MQX10VvBcNpN', '', '502', '502', 'UTC', '{}', 'C906/card-MQX10VvBcNpN', 'XBINRUNaGouiGt4wKUMaeV1PEmMMxsAu1zR58jh2Zzk', 1, NULL, NULL, 1795608207000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C905', 'zhNjNRPA7FD-', '', '500', '500', 'UTC', '{}', 'C905/card-zhNjNRPA7FD-', 'l-NNyJQszjoCWt5wehbQNBh_kr04tJP4DFNEGZYqaGQ', 1, 0, NULL, 1795608216000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C904', 'E2PEky021ExM', '', '501', '501', 'UTC', '{}', 'C904/card-E2PEky021ExM', 'LBNhE7Xd1ZJRcrp_VWW5EPYet84R3_OjLpawXj8Ea9w', 1, 0, NULL, 1795608219000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3090', 'O2yHlFSPTa6D', '', '491', '491', 'UTC', '{}', '3090/card-O2yHlFSPTa6D', 'Zmy8E7J0mYB9m5RK8r7H4j8Yvl_IJOhPi5gawWPVuiQ', 6, NULL, NULL, 1795608141000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3090', '8V-7568vJmWi', 'O2yHlFSPTa6D', '492', '492', 'UTC', '{}', '3090/card-8V-7568vJmWi', 'TBvY3a-Q4eRC0gjkp2owSWRiaCs70gHjHQIdl1q0zWs', 2, NULL, NULL, 1795608156000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30902', 'BYdUQX5Ph4nu', '', '493', '493', 'UTC', '{}', NULL, '', 1, NULL, NULL, 1795608162000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30902', 'umKP3tYSmjWh', '', '494', '494', 'UTC', '{}', '30902/card-umKP3tYSmjWh', '3k6DTk4KpgslBjLITsFmvCPkzK1APyCIC2LumELYFJE', 1, NULL, NULL, 1795608165000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30901', 'Tu99b16x1G5-', '', '495', '495', 'UTC', '{}', '30901/card-Tu99b16x1G5-', '0A7Nh43o8rMViO3H8l-6peg7QiHMA66zHd2bKrc4ySQ', 3, NULL, NULL, 1795608183000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30901', 'pbU6wQy2fY_x', '', '496', '496', 'UTC', '{}', '30901/card-pbU6wQy2fY_x', '67ytT8UITtCd_TKYp0wbuZS8JJKNAypYYF_Hq4diP40', 2, NULL, NULL, 1795608183000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30903', 'ptL5iLozQSMi', '', '497', '497', 'UTC', '{}', '30903/card-ptL5iLozQSMi', 'BygVXSrykIUlKg2zqOk0cTcfR9VsE9uDSLMeAu7R_3I', 2, NULL, NULL, 1795608192000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30906', 'F6GeRhWChCGR', '', '502', '502', 'UTC', '{}', '30906/card-F6GeRhWChCGR', '4InWxg1918pC3114KtmV2k8D7GDJN0G53Xs5Ct0rWPs', 1, NULL, NULL, 1795608207000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C95', 'fOYqy0yC_HnE', '', '', NULL, 'UTC', '{}', NULL, '', 1, 1795608604000, NULL, 1795608604000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C951', 'fOYqy0yC_HnE', '', '', NULL, 'UTC', '{}', NULL, '', 0, 1795608604000, NULL, 1795608604000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3095', 'bus4vAu9Bc_l', '', '', NULL, 'UTC', '{}', NULL, '', 1, 1795608608000, NULL, 1795608608000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '30951', 'bus4vAu9Bc_l', '', '', NULL, 'UTC', '{}', NULL, '', 0, 1795608608000, NULL, 1795608608000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C97', '5Jpv7Y785hEf', '', '971', '971', 'UTC', '{}', NULL, '', 1, 1795608609000, NULL, 1795608606000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C97', 'Lx1D3chKdH6B', '', '976', '976', 'UTC', '{}', NULL, '', 0, 1795608609000, NULL, 1795608609000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C97', 'Anm5nRggDl58', '', '972', '972', 'UTC', '{}', NULL, '', 0, 1795608612000, NULL, 1795608612000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3097', 't-HZiAf-wsWu', '', '971', '971', 'UTC', '{}', NULL, '', 1, 1795608609000, NULL, 1795608606000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3097', 'voMrwl_yY5W3', '', '976', '976', 'UTC', '{}', NULL, '', 0, 1795608609000, NULL, 1795608609000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3097', 'tD5tKeV3WFV3', '', '972', '972', 'UTC', '{}', NULL, '', 0, 1795608612000, NULL, 1795608612000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('slack:T1', 'C90', 'IggzEoADphtS', '', '', NULL, 'UTC', '{}', NULL, '', 1, 1795615820000, NULL, 1795615820000, NULL, NULL, NULL);
INSERT INTO public.review_cards VALUES ('discord:1001', '3090', 'EcpDLqKS7lnA', '', '', NULL, 'UTC', '{}', NULL, '', 1, 1795616730000, NULL, 1795616730000, NULL, NULL, NULL);


--
-- Data for Name: review_incidents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.review_incidents VALUES ('discord:1001', '3009', 'old.qoWWdCjBp3m4', 'old.7GQ7p_a4TLYb', 'checkout', NULL, NULL, '[{"kind":"timed","start":1795183320000,"end":1795186320000,"ending":"known","share":{"value":"3/10"}}]', 'yes', NULL, NULL, 'database failover', '3009', NULL, 'place', 'member', '2001', NULL, 1795507500000, 1795183320000, 1795186320000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3010', 'old.bdvc9QgdPzjF', 'old.fIiIfTeCoILu', 'payments', NULL, NULL, '[{"kind":"timed","start":1795395720000,"end":1795398540000,"ending":"known","share":{"value":"1/2","of":"requests"}}]', 'yes', NULL, NULL, '', '3010', NULL, 'place', 'member', '2001', NULL, 1795522200000, 1795395720000, 1795398540000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3020', 'old.2ikGPRQGp3_F', 'old.xqeGA_4WkM_6', 'ledger', NULL, NULL, '[{"kind":"timed","start":1795471320000,"end":1795473120000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3020', NULL, 'place', 'member', '2001', NULL, 1795525200000, 1795471320000, 1795473120000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3060', 'old.K6isxvrbvvKm', 'old.rOOHfTEFKf4O', 'orders', NULL, NULL, '[{"kind":"timed","start":1795168800000,"end":1795169400000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3060', NULL, 'place', 'member', '2001', NULL, 1795532400000, 1795168800000, 1795169400000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3009', 'old.xBvgiSHygn0l', 'old._h65uXhA-ihV', 'checkout', NULL, NULL, '[{"kind":"untimed","day":1795388400000,"length":720000,"share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3009', NULL, 'place', 'member', '2001', NULL, 1795507500000, 1795388400000, 1795389120000, NULL, NULL, 2, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3009', 'old.KMc47FiAUUyy', 'old.LkVDTjMF3Uit', 'checkout', NULL, NULL, '[{"kind":"timed","start":1793624400000,"end":1793631600000,"ending":"known","share":{"value":"1/1"}}]', 'planned', NULL, NULL, '', '3009', NULL, 'place', 'member', '2001', NULL, 1795507500000, 1793624400000, 1793631600000, NULL, NULL, 3, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3009', 'old.VxhU9WKSGWHm', 'old.8RgtEgWswe6z', 'checkout', NULL, NULL, '[{"kind":"untimed","day":1795474800000,"length":300000,"share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3009', NULL, 'place', 'member', '2001', NULL, 1795507500000, 1795474800000, 1795475100000, NULL, NULL, 4, 1, 1, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3009', 'old.WXDzeW8ITYic', 'old.77Kx2S4FtSqQ', 'cafe', NULL, NULL, '[{"kind":"timed","start":1795507200000,"end":1795507500000,"ending":"none","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3009', NULL, 'place', 'member', '2001', NULL, 1795507500000, 1795507200000, NULL, NULL, NULL, 5, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3010', 'old.7r-LVgkmIQAz', 'old.Lpa_OxEQvdIh', 'payments', NULL, NULL, '[{"kind":"timed","start":1795422720000,"end":1795425540000,"ending":"known","share":{"value":"3/10"}}]', 'yes', NULL, NULL, '', '3010', NULL, 'thread', 'member', '', NULL, 1795522200000, 1795422720000, 1795425540000, 1798114200000, NULL, 2, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3060', 'old.rmctmIDSgiqe', 'old.xQ0tm1QwZrlT', 'orders', NULL, NULL, '[{"kind":"timed","start":1795507200000,"end":1795510200000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3061', '462', 'public', 'member', '', NULL, 1795532400000, 1795507200000, 1795510200000, NULL, 1795597200000, 2, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '4012', 'old.8fJxqSaUev5X', 'old.5ii4UUXKPPJg', 'payments', NULL, NULL, '[{"kind":"timed","start":1795291200000,"end":1795292400000,"ending":"known","share":null}]', 'yes', NULL, NULL, '', '3010', '4012', 'thread', 'member', '', NULL, 1795522200000, 1795291200000, 1795292400000, 1827058200000, NULL, 1, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3050', 'old.0gABoCkOmeE2', 'old.P1fA-iJMEMbM', 'cafe', NULL, NULL, '[{"kind":"timed","start":1795482300000,"end":1795482300000,"ending":"none","share":{"value":"1/2"}}]', 'yes', NULL, NULL, '', '3050', '450', 'place', 'member', '', NULL, 1795525200000, 1795482300000, 1795482300000, 1798117200000, NULL, 1, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C10', 'old.UMssiQe3ILg4', 'old.oA-IlVk206N6', 'payments', NULL, NULL, '[{"kind":"timed","start":1795422720000,"end":1795425540000,"ending":"known","share":{"value":"1/2","of":"requests"}}]', 'yes', NULL, NULL, '', 'C10', NULL, 'place', 'member', 'U1', NULL, 1795522200000, 1795422720000, 1795425540000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C40', 'old.KCIq0EYGXFaR', 'old.PuSphnYUsQll', 'ledger', NULL, NULL, '[{"kind":"timed","start":1795498320000,"end":1795500120000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C40', NULL, 'place', 'member', 'U1', NULL, 1795525200000, 1795498320000, 1795500120000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C60', 'old.YZoOmEFqPSOO', 'old.lhOuES3-O15x', 'orders', NULL, NULL, '[{"kind":"timed","start":1795168800000,"end":1795169400000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C60', NULL, 'place', 'member', 'U1', NULL, 1795532400000, 1795168800000, 1795169400000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C9', 'old.dfy2gUfVcd6-', 'old.uI10Fe6SHRcb', 'checkout', NULL, NULL, '[{"kind":"timed","start":1795183320000,"end":1795186320000,"ending":"known","share":{"value":"3/10"}}]', 'yes', NULL, NULL, 'database failover', 'C9', NULL, 'place', 'member', 'U1', NULL, 1795507500000, 1795183320000, 1795186320000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C9', 'old.NPZVSZb_lA0Z', 'old.BUr7vset6zRv', 'checkout', NULL, NULL, '[{"kind":"untimed","day":1795415400000,"length":720000,"share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C9', NULL, 'place', 'member', 'U1', NULL, 1795507500000, 1795415400000, 1795416120000, NULL, NULL, 2, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C9', 'old.5u6F5J_ieoVn', 'old.cN0cZaISI1pg', 'checkout', NULL, NULL, '[{"kind":"timed","start":1793651400000,"end":1793658600000,"ending":"known","share":{"value":"1/1"}}]', 'planned', NULL, NULL, '', 'C9', NULL, 'place', 'member', 'U1', NULL, 1795507500000, 1793651400000, 1793658600000, NULL, NULL, 3, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C9', 'old.lIGd8zNuUkre', 'old.lsKU9qTVaXeC', 'checkout', NULL, NULL, '[{"kind":"untimed","day":1795501800000,"length":300000,"share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C9', NULL, 'place', 'member', 'U1', NULL, 1795507500000, 1795501800000, 1795502100000, NULL, NULL, 4, 1, 1, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C9', 'old.H71YQNUxbtvJ', 'old.iu-_zcmQRKdi', 'cafe', NULL, NULL, '[{"kind":"timed","start":1795507200000,"end":1795507500000,"ending":"none","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C9', NULL, 'place', 'member', 'U1', NULL, 1795507500000, 1795507200000, NULL, NULL, NULL, 5, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C10', 'old.xIBsJU31oV2c', 'old.EzFABuKIEUo1', 'payments', NULL, NULL, '[{"kind":"timed","start":1795422720000,"end":1795425540000,"ending":"known","share":{"value":"3/10"}}]', 'yes', NULL, NULL, '', 'C10', NULL, 'thread', 'member', '', NULL, 1795522200000, 1795422720000, 1795425540000, 1798114200000, NULL, 2, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C60', 'old.EAJI9UZGmoDb', 'old.TTJ4mUsaRlN0', 'orders', NULL, NULL, '[{"kind":"timed","start":1795507200000,"end":1795510200000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C61', '462', 'public', 'member', '', NULL, 1795532400000, 1795507200000, 1795510200000, NULL, 1795597200000, 2, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', '1795522200.000102', 'old.Ob09mxRK_o5P', 'old.EIGb2lkNCMPL', 'payments', NULL, NULL, '[{"kind":"timed","start":1795318200000,"end":1795319400000,"ending":"known","share":null}]', 'yes', NULL, NULL, '', 'C10', '1795522200.000102', 'thread', 'member', '', NULL, 1795522200000, 1795318200000, 1795319400000, 1827058200000, NULL, 1, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C50', 'old.Y6nfAPZh-TI6', 'old.OZONAzrFWJjI', 'cafe', NULL, NULL, '[{"kind":"timed","start":1795422900000,"end":1795422900000,"ending":"none","share":{"value":"1/2"}}]', 'yes', NULL, NULL, '', 'C50', '450', 'place', 'member', '', NULL, 1795525200000, 1795422900000, 1795422900000, 1798117200000, NULL, 1, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C70', 'sJtQ88RsSJ9W', 'MxDGD9fxExJx', '327fbcafc9', NULL, NULL, '[{"kind":"timed","start":1795593600000,"end":1795596600000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C70', '470', 'public', 'member', 'U1', NULL, 1795608006000, 1795593600000, 1795596600000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C701', 'MH1pYH-fb2t1', 'DlXkd2WLQQXk', '4823a8704f', NULL, NULL, '[{"kind":"timed","start":1795597200000,"end":1795597800000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C701', '472', 'public', 'member', 'U1', NULL, 1795608027000, 1795597200000, 1795597800000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C702', 'z2HQZtpcW9ed', '17i4r-5N0tzs', '38926e2f2c', NULL, NULL, '[{"kind":"timed","start":1795568400000,"end":1795569000000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C702', '473', 'public', 'member', 'U1', NULL, 1795608036000, 1795568400000, 1795569000000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3070', 'pVdaF8AVqUey', 'N5Bz9gxpPVxQ', '7917cb57cd', NULL, NULL, '[{"kind":"timed","start":1795593600000,"end":1795596600000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3070', '470', 'public', 'member', '2001', NULL, 1795608006000, 1795593600000, 1795596600000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '30701', 'q4T1MtWgaa-E', '-oaMsEcNWKmg', '94fcbcf19e', NULL, NULL, '[{"kind":"timed","start":1795597200000,"end":1795597800000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '30701', '472', 'public', 'member', '2001', NULL, 1795608027000, 1795597200000, 1795597800000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '30702', 'PexYQdFLlwas', 'SwVpnxAN0TGc', '28f7e2a011', NULL, NULL, '[{"kind":"timed","start":1795568400000,"end":1795569000000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '30702', '473', 'public', 'member', '2001', NULL, 1795608036000, 1795568400000, 1795569000000, NULL, NULL, 1, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C80', 'RFXBXkqYMeUv', 'CrHo_EYTdhO7', '84fad99fa6', NULL, NULL, '[{"kind":"timed","start":1795494600000,"end":1795494900000,"ending":"known","share":{"value":"1/1"}},{"kind":"timed","start":1795498200000,"end":1795498800000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C80', '480', 'place', 'member', 'U1', 100, 1795608002000, 1795494600000, 1795498800000, NULL, NULL, 1, 1, 0, '{"from":1795494600000,"to":1795494900000}', NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C80', 'QU3sSyW0hheT', 'xzh0Y7M5jQk3', '84fad99fa6', NULL, NULL, '[{"kind":"timed","start":1795404600000,"end":1795405200000,"ending":"known","share":{"value":"1/10"}}]', 'yes', NULL, NULL, '', 'C80', '481', 'place', 'member', 'U1', NULL, 1795608004000, 1795404600000, 1795405200000, NULL, NULL, 2, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3080', 'FmS-Jz3XVUx_', 'LYYWShkuT3JN', '3b816374e6', NULL, NULL, '[{"kind":"timed","start":1795467600000,"end":1795467900000,"ending":"known","share":{"value":"1/1"}},{"kind":"timed","start":1795471200000,"end":1795471800000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3080', '480', 'place', 'member', '2001', 100, 1795608007000, 1795467600000, 1795471800000, NULL, NULL, 1, 1, 0, '{"from":1795467600000,"to":1795467900000}', NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3080', '7t65LKX3yDdu', 'wGDRgdEA7ikn', '3b816374e6', NULL, NULL, '[{"kind":"timed","start":1795377600000,"end":1795378200000,"ending":"known","share":{"value":"1/10"}}]', 'yes', NULL, NULL, '', '3080', '481', 'place', 'member', '2001', NULL, 1795608009000, 1795377600000, 1795378200000, NULL, NULL, 2, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C90', 'fT-V8fpPSw1s', '9iWB7P4Z2Lr2', '463df0d05b', NULL, NULL, '[{"kind":"timed","start":1794281400000,"end":1794282600000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, 'the pool ran dry', 'C90', '491', 'public', 'member', 'U1', NULL, 1795608126000, 1794281400000, 1794282600000, NULL, NULL, 6, 1, 0, NULL, 'C90', NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C90', 'kuXh1Q15wcyx', 'KtHxUO238aa9', '463df0d05b', NULL, NULL, '[{"kind":"timed","start":1794886200000,"end":1794887100000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C90', '492', 'public', 'member', 'U1', NULL, 1795608150000, 1794886200000, 1794887100000, NULL, NULL, 7, 1, 0, NULL, NULL, NULL, 'waived', NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C902', '0_ei3wXaXzh2', 'G2Ey3QZ7hxwT', '6e52913d6b', NULL, NULL, '[{"kind":"timed","start":1795149000000,"end":1795149300000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, 'the batch stalled', 'C902', '494', 'public', 'member', 'U1', NULL, 1795608165000, 1795149000000, 1795149300000, NULL, NULL, 8, 1, 0, NULL, 'C902', NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C901', 'W6WqxP_gPqiL', 'msFSczDBTSj_', '1b0a14906f', NULL, NULL, '[{"kind":"timed","start":1795077000000,"end":1795077600000,"ending":"known","share":{"value":"1/1"}},{"kind":"timed","start":1795078800000,"end":1795079100000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C901', '495', 'public', 'member', 'U1', NULL, 1795608174000, 1795077000000, 1795079100000, NULL, NULL, 9, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C901', 'wosmYUGRNVFe', 'tBPnqzZBM3y8', '1b0a14906f', NULL, NULL, '[{"kind":"timed","start":1795078800000,"end":1795079100000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C901', '496', 'public', 'member', 'U1', NULL, 1795608180000, 1795078800000, 1795079100000, NULL, NULL, 10, 1, 1, NULL, NULL, NULL, NULL, 'msFSczDBTSj_');
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C903', 'N_RJvh4uald5', 'zHyPMqGWyf3y', 'f955e697da', NULL, NULL, '[{"kind":"timed","start":1794969000000,"end":1794969240000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C903', '497', 'public', 'member', 'U1', NULL, 1795608189000, 1794969000000, 1794969240000, NULL, NULL, 11, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C906', '8pT5qLk4C7dF', 'MQX10VvBcNpN', 'be356473bf', NULL, NULL, '[{"kind":"timed","start":1794796200000,"end":1794796380000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C906', '502', 'public', 'member', 'U1', NULL, 1795608204000, 1794796200000, 1794796380000, NULL, NULL, 12, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C905', 'CARhwDKKrNs0', 'zhNjNRPA7FD-', NULL, NULL, NULL, '[{"kind":"timed","start":1795584600000,"end":1795584900000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C905', '500', 'public', 'member', 'U1', NULL, 1795608216000, 1795584600000, 1795584900000, NULL, 1795663800000, 13, 0, 0, NULL, NULL, '* orders 1b0a14906f f955e697da 463df0d05b', NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C901', 'npZn0_IC3hUS', 'E2PEky021ExM', '1b0a14906f', NULL, NULL, '[{"kind":"timed","start":1795581000000,"end":1795581120000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C904', '501', 'public', 'member', 'U1', NULL, 1795608219000, 1795581000000, 1795581120000, NULL, 1795663800000, 14, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3090', '3H0FL_llJPWH', 'O2yHlFSPTa6D', '38de2f7860', NULL, NULL, '[{"kind":"timed","start":1794254400000,"end":1794255600000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, 'the pool ran dry', '3090', '491', 'public', 'member', '2001', NULL, 1795608126000, 1794254400000, 1794255600000, NULL, NULL, 6, 1, 0, NULL, '3090', NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3090', 'BPW0z1G7cYzN', '8V-7568vJmWi', '38de2f7860', NULL, NULL, '[{"kind":"timed","start":1794859200000,"end":1794860100000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3090', '492', 'public', 'member', '2001', NULL, 1795608150000, 1794859200000, 1794860100000, NULL, NULL, 7, 1, 0, NULL, NULL, NULL, 'waived', NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '30902', 'sx_6biWXvRNT', 'umKP3tYSmjWh', '2e0c2498ab', NULL, NULL, '[{"kind":"timed","start":1795122000000,"end":1795122300000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, 'the batch stalled', '30902', '494', 'public', 'member', '2001', NULL, 1795608165000, 1795122000000, 1795122300000, NULL, NULL, 8, 1, 0, NULL, '30902', NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '30901', 'z_umOw2gonja', 'Tu99b16x1G5-', 'f13a6d9524', NULL, NULL, '[{"kind":"timed","start":1795050000000,"end":1795050600000,"ending":"known","share":{"value":"1/1"}},{"kind":"timed","start":1795051800000,"end":1795052100000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '30901', '495', 'public', 'member', '2001', NULL, 1795608174000, 1795050000000, 1795052100000, NULL, NULL, 9, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '30901', 'MqLxg5B5Qzgz', 'pbU6wQy2fY_x', 'f13a6d9524', NULL, NULL, '[{"kind":"timed","start":1795051800000,"end":1795052100000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '30901', '496', 'public', 'member', '2001', NULL, 1795608180000, 1795051800000, 1795052100000, NULL, NULL, 10, 1, 1, NULL, NULL, NULL, NULL, 'Tu99b16x1G5-');
INSERT INTO public.review_incidents VALUES ('discord:1001', '30903', 'ywDVRU_b4PmN', 'ptL5iLozQSMi', '89ef1f115c', NULL, NULL, '[{"kind":"timed","start":1794942000000,"end":1794942240000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '30903', '497', 'public', 'member', '2001', NULL, 1795608189000, 1794942000000, 1794942240000, NULL, NULL, 11, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '30906', '6XskmKEJIg3k', 'F6GeRhWChCGR', '6f97638a46', NULL, NULL, '[{"kind":"timed","start":1794769200000,"end":1794769380000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '30906', '502', 'public', 'member', '2001', NULL, 1795608204000, 1794769200000, 1794769380000, NULL, NULL, 12, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C95', 'ZUbIrHTT0k06', 'fOYqy0yC_HnE', 'afd92779ee', NULL, NULL, '[{"kind":"timed","start":1795491000000,"end":1795491600000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, 'a label printer', 'C95', NULL, 'public', 'member', 'U1', NULL, 1795608602000, 1795491000000, 1795491600000, NULL, NULL, 15, 1, 0, NULL, 'C95', NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3095', 'Ibo8o6eP1_5H', 'bus4vAu9Bc_l', 'a36e055ed4', NULL, NULL, '[{"kind":"timed","start":1795464000000,"end":1795464600000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, 'a label printer', '3095', NULL, 'public', 'member', '2001', NULL, 1795608606000, 1795464000000, 1795464600000, NULL, NULL, 13, 1, 0, NULL, '3095', NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C97', 'GNZYzPx5qLwX', '5Jpv7Y785hEf', '95894f3114', NULL, NULL, '[{"kind":"timed","start":1795593600000,"end":1795594200000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C97', '971', 'public', 'member', 'U1', NULL, 1795608606000, 1795593600000, 1795594200000, NULL, NULL, 16, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C97', 'aE0KDNAC64Ul', 'Lx1D3chKdH6B', '95894f3114', NULL, NULL, '[{"kind":"timed","start":1795593600000,"end":1795595100000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', 'C97', '976', 'public', 'member', 'U1', NULL, 1795608609000, 1795593600000, 1795595100000, NULL, 1795663800000, 17, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C97', 'dM1V1WFcZs7o', 'Anm5nRggDl58', '95894f3114', NULL, NULL, '[{"kind":"timed","start":1795597500000,"end":1795597500000,"ending":"unknown","share":null}]', 'yes', NULL, NULL, '', 'C97', '972', 'public', 'member', 'U1', NULL, 1795608612000, 1795597500000, 1795597500000, NULL, 1795663800000, 18, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3097', 'mIhejFzftEZU', 't-HZiAf-wsWu', '00ab1e63c5', NULL, NULL, '[{"kind":"timed","start":1795593600000,"end":1795594200000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3097', '971', 'public', 'member', '2001', NULL, 1795608606000, 1795593600000, 1795594200000, NULL, NULL, 14, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3097', 'ieAlQrKQmOxz', 'voMrwl_yY5W3', '00ab1e63c5', NULL, NULL, '[{"kind":"timed","start":1795593600000,"end":1795595100000,"ending":"known","share":{"value":"1/1"}}]', 'yes', NULL, NULL, '', '3097', '976', 'public', 'member', '2001', NULL, 1795608609000, 1795593600000, 1795595100000, NULL, 1795723200000, 15, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3097', 'EpIb2z4Ws8HC', 'tD5tKeV3WFV3', '00ab1e63c5', NULL, NULL, '[{"kind":"timed","start":1795597500000,"end":1795597500000,"ending":"unknown","share":null}]', 'yes', NULL, NULL, '', '3097', '972', 'public', 'member', '2001', NULL, 1795608612000, 1795597500000, 1795597500000, NULL, 1795723200000, 16, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C90', 'fXd38EZEdxp5', 'IggzEoADphtS', 'afbaacb280', NULL, NULL, '[{"kind":"timed","start":1795491000000,"end":1795491600000,"ending":"known","share":{"value":"1/1"}}]', 'excluded', NULL, NULL, '', 'C90', NULL, 'public', 'member', 'U1', NULL, 1795615818000, 1795491000000, 1795491600000, NULL, NULL, 19, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('slack:T1', 'C90', 'IzN7Piv1ZymN', 'hzomPS51m7jl', 'afbaacb280', NULL, NULL, '[{"kind":"timed","start":1795616125000,"end":1795616425000,"share":{"value":"3/10"},"ending":"known"}]', 'yes', NULL, NULL, '', 'C90', NULL, 'public', 'alert', '', NULL, 1795616125000, 1795616125000, 1795616425000, NULL, NULL, 20, 0, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3090', 'ic4HbvNV0x8m', 'EcpDLqKS7lnA', 'ce74098f42', NULL, NULL, '[{"kind":"timed","start":1795550400000,"end":1795551000000,"ending":"known","share":{"value":"1/1"}}]', 'excluded', NULL, NULL, '', '3090', NULL, 'public', 'member', '2001', NULL, 1795616728000, 1795550400000, 1795551000000, NULL, NULL, 17, 1, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.review_incidents VALUES ('discord:1001', '3090', '_5Xz60YNw3KQ', 'xkgR5ChZX3Pc', 'ce74098f42', NULL, NULL, '[{"kind":"timed","start":1795617035000,"end":1795617335000,"share":{"value":"3/10"},"ending":"known"}]', 'yes', NULL, NULL, '', '3090', NULL, 'public', 'alert', '', NULL, 1795617035000, 1795617035000, 1795617335000, NULL, NULL, 18, 0, 0, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: reviews; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reviews VALUES ('discord:1001', '3009', 'old.7GQ7p_a4TLYb', NULL, 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3010', 'old.fIiIfTeCoILu', '4011', 'Pacific/Auckland', NULL, 1);
INSERT INTO public.reviews VALUES ('discord:1001', '3020', 'old.xqeGA_4WkM_6', '420', 'Pacific/Auckland', NULL, 1);
INSERT INTO public.reviews VALUES ('discord:1001', '3061', 'old.rOOHfTEFKf4O', '461', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3009', 'old._h65uXhA-ihV', NULL, 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3009', 'old.LkVDTjMF3Uit', NULL, 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3009', 'old.8RgtEgWswe6z', NULL, 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3009', 'old.77Kx2S4FtSqQ', NULL, 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3010', 'old.Lpa_OxEQvdIh', NULL, 'UTC', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3061', 'old.xQ0tm1QwZrlT', '462', 'UTC', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3010', 'old.5ii4UUXKPPJg', '4012', 'Pacific/Auckland', NULL, 1);
INSERT INTO public.reviews VALUES ('discord:1001', '3050', 'old.P1fA-iJMEMbM', '450', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C10', 'old.oA-IlVk206N6', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C40', 'old.PuSphnYUsQll', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C61', 'old.lhOuES3-O15x', '461', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C9', 'old.uI10Fe6SHRcb', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C9', 'old.BUr7vset6zRv', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C9', 'old.cN0cZaISI1pg', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C9', 'old.lsKU9qTVaXeC', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C9', 'old.iu-_zcmQRKdi', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C10', 'old.EzFABuKIEUo1', NULL, 'UTC', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C61', 'old.TTJ4mUsaRlN0', '462', 'UTC', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C10', 'old.EIGb2lkNCMPL', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C50', 'old.OZONAzrFWJjI', '450', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C70', 'MxDGD9fxExJx', '470', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C701', 'DlXkd2WLQQXk', '472', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C702', '17i4r-5N0tzs', '473', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3070', 'N5Bz9gxpPVxQ', '470', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '30701', '-oaMsEcNWKmg', '472', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '30702', 'SwVpnxAN0TGc', '473', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C80', 'CrHo_EYTdhO7', '480', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C80', 'xzh0Y7M5jQk3', '481', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3080', 'LYYWShkuT3JN', '480', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3080', 'wGDRgdEA7ikn', '481', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C90', '9iWB7P4Z2Lr2', '491', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C90', 'KtHxUO238aa9', '492', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C902', 'rmE-dwdXAPvb', '493', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C902', 'G2Ey3QZ7hxwT', '494', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C901', 'msFSczDBTSj_', '495', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C901', 'tBPnqzZBM3y8', '496', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C903', 'zHyPMqGWyf3y', '497', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C906', 'MQX10VvBcNpN', '502', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C905', 'zhNjNRPA7FD-', '500', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C904', 'E2PEky021ExM', '501', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3090', 'O2yHlFSPTa6D', '491', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3090', '8V-7568vJmWi', '492', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '30902', 'BYdUQX5Ph4nu', '493', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '30902', 'umKP3tYSmjWh', '494', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '30901', 'Tu99b16x1G5-', '495', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '30901', 'pbU6wQy2fY_x', '496', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '30903', 'ptL5iLozQSMi', '497', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '30906', 'F6GeRhWChCGR', '502', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C95', 'fOYqy0yC_HnE', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3095', 'bus4vAu9Bc_l', NULL, 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C97', '5Jpv7Y785hEf', '971', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C97', 'Lx1D3chKdH6B', '976', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C97', 'Anm5nRggDl58', '972', 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3097', 't-HZiAf-wsWu', '971', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3097', 'voMrwl_yY5W3', '976', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3097', 'tD5tKeV3WFV3', '972', 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C90', 'IggzEoADphtS', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('slack:T1', 'C90', 'hzomPS51m7jl', NULL, 'Asia/Kolkata', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3090', 'EcpDLqKS7lnA', NULL, 'Pacific/Auckland', NULL, 0);
INSERT INTO public.reviews VALUES ('discord:1001', '3090', 'xkgR5ChZX3Pc', NULL, 'Pacific/Auckland', NULL, 0);


--
-- Data for Name: schedules; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schedules VALUES ('slack:T1', 'C1', 'U1', '09:00', 'Europe/Berlin', 'mon,tue,wed,thu,fri', '', NULL, NULL, 0, 1795680000000, 1795377600000, 1795507380000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('slack:T1', 'C2', 'U2', '07:30', 'Asia/Kolkata', 'mon,wed,fri', 'availability,security', 'asked', 1799260200000, 0, 1799373600000, 1795377600000, 1795377600000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('slack:T1', 'C3', '', '10:00', 'UTC', 'mon,tue,wed,thu,fri,sat,sun', '', 'asked', NULL, 0, NULL, 1795377600000, 1795377600000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('slack:T1', 'C4', 'U1', '09:00', 'Europe/Berlin', 'mon,tue,wed,thu,fri,sat,sun', '', 'It could not be posted here 3 times in a row (channel_is_archived)', NULL, 3, NULL, 1795377600000, 1795421705000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('slack:T1', 'C5', 'U1', '09:00', 'Europe/Berlin', 'mon,tue,wed,thu,fri', '', NULL, NULL, 0, 1795593600000, 1795377600000, 1795507201000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('slack:T1', 'C6', 'U1', '09:00', 'Europe/Berlin', 'mon,tue,wed,thu,fri', '', NULL, NULL, 1, 1795593600000, 1795377600000, 1795507201000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('slack:T1', 'C7', 'U1', '13:00', 'Europe/Berlin', 'mon,tue,wed,thu,fri', '', NULL, NULL, 0, 1795608000000, 1795377600000, 1795521600000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('slack:T1', 'C8', 'U1', '04:00', 'Europe/Berlin', 'mon,tue,wed,thu,fri', '', NULL, NULL, 0, 1795575600000, 1795377600000, 1795498260000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('discord:1001', '3001', '2001', '18:30', 'Pacific/Auckland', 'mon,tue,wed,thu,fri,sat,sun', '', NULL, NULL, 0, 1795584600000, 1795377600000, 1795498260000, NULL, 'mixed', NULL);
INSERT INTO public.schedules VALUES ('slack:T1', 'C401', 'U1', '09:00', 'UTC', 'mon,tue,wed,thu,fri', '', 'asked', 1798934400000, 0, 1795597200000, 1795525200000, 1795525200000, 1797984000000, 'harder', NULL);
INSERT INTO public.schedules VALUES ('discord:1001', '30201', '2001', '09:00', 'UTC', 'mon,tue,wed,thu,fri', '', 'asked', 1798934400000, 0, 1795597200000, 1795525200000, 1795525200000, 1797984000000, 'harder', NULL);


--
-- Data for Name: sharing; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sharing VALUES ('discord:1001', '3010', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '3011', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '3020', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '3050', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '3060', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '3061', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '3070', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '30701', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '30702', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '3080', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '30901', NULL, 1);
INSERT INTO public.sharing VALUES ('discord:1001', '30902', 'closed', 0);
INSERT INTO public.sharing VALUES ('discord:1001', '30903', 'opened', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C11', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C40', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C50', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C60', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C61', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C70', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C701', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C702', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C80', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C9', 'upgraded', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C901', NULL, 1);
INSERT INTO public.sharing VALUES ('slack:T1', 'C902', 'closed', 0);
INSERT INTO public.sharing VALUES ('slack:T1', 'C903', 'opened', 0);


--
-- Data for Name: slos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.slos VALUES ('slack:T1', 'C9', 'checkout', 'checkout', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795507500000, 0, 2, '[{"name":"checkout","target":"99.5","window":"30d","zone":"Asia/Kolkata","shared":0,"since":1795507500000,"removed":0}]', NULL, NULL, NULL, NULL, NULL, 'checkout', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C9', 'cafe', 'Café', '99.95', 'month', 'Asia/Kolkata', 1, 'U1', 1795507500000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'cafe', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3009', 'checkout', 'checkout', '99.9', '30d', 'Pacific/Auckland', -1, '2001', 1795507500000, 0, 2, '[{"name":"checkout","target":"99.5","window":"30d","zone":"Pacific/Auckland","shared":0,"since":1795507500000,"removed":0}]', NULL, NULL, NULL, NULL, NULL, 'checkout', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3009', 'cafe', 'Café', '99.95', 'month', 'Pacific/Auckland', 1, '2001', 1795507500000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'cafe', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C10', 'payments', 'payments', '99.9', '30d', 'Asia/Kolkata', -1, 'U1', 1795522200000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'payments', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C11', 'shop', 'shop', '99.5', '30d', 'Asia/Kolkata', 0, 'U1', 1795522200000, 0, 2, '[{"name":"shop","target":"99.5","window":"30d","zone":"Asia/Kolkata","shared":0,"since":1795522200000,"removed":0,"indicator":null}]', '{"kind":"up","selector":"probe_success{instance=\"shop\"}"}', NULL, NULL, NULL, NULL, 'shop', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3010', 'payments', 'payments', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795522200000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'payments', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3011', 'shop', 'shop', '99.5', '30d', 'Pacific/Auckland', 0, '2001', 1795522200000, 0, 2, '[{"name":"shop","target":"99.5","window":"30d","zone":"Pacific/Auckland","shared":0,"since":1795522200000,"removed":0,"indicator":null}]', '{"kind":"up","selector":"probe_success{instance=\"shop\"}"}', NULL, NULL, NULL, NULL, 'shop', NULL);
INSERT INTO public.slos VALUES ('slack:T3', 'C1', 'search', 'search', '99', '7d', 'UTC', -1, 'U1', 1795522200000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'search', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C40', 'ledger', 'ledger', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795525200000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'ledger', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3020', 'ledger', 'ledger', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795525200000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'ledger', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C60', 'orders', 'orders', '99.9', '30d', 'Asia/Kolkata', 2, 'U1', 1795532400000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'orders', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3060', 'orders', 'orders', '99.9', '30d', 'Pacific/Auckland', 2, '2001', 1795532400000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'orders', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C70', 'tickets', 'tickets', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608003000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '327fbcafc9', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C701', 'mail', 'mail', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608024000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '4823a8704f', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C702', 'maps', 'maps', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608033000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '38926e2f2c', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3070', 'tickets', 'tickets', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608003000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '7917cb57cd', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '30701', 'mail', 'mail', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608024000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '94fcbcf19e', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '30702', 'maps', 'maps', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608033000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '28f7e2a011', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C80', 'ingest', 'ingest', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608001000, 0, 1, '[]', NULL, '864000 a day', NULL, NULL, NULL, '84fad99fa6', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3080', 'ingest', 'ingest', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608006000, 0, 1, '[]', NULL, '864000 a day', NULL, NULL, NULL, '3b816374e6', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C90', 'wallet', 'wallet', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608123000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '463df0d05b', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C902', 'payroll', 'payroll', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608159000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '6e52913d6b', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C901', 'refunds', 'refunds', '99.9', '30d', 'Asia/Kolkata', 2, 'U1', 1795608171000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '1b0a14906f', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C903', 'vault', 'vault', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608186000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'f955e697da', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C906', 'keys', 'keys', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608201000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'be356473bf', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3090', 'wallet', 'wallet', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608123000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '38de2f7860', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '30902', 'payroll', 'payroll', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608159000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '2e0c2498ab', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '30901', 'refunds', 'refunds', '99.9', '30d', 'Pacific/Auckland', 2, '2001', 1795608171000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'f13a6d9524', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '30903', 'vault', 'vault', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608186000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '89ef1f115c', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '30906', 'keys', 'keys', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608201000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '6f97638a46', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C95', 'parcels-availability', 'parcels-availability', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608601000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'afd92779ee', 'parcels');
INSERT INTO public.slos VALUES ('discord:1001', '3095', 'parcels-availability', 'parcels-availability', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608605000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'a36e055ed4', 'parcels');
INSERT INTO public.slos VALUES ('slack:T1', 'C97', 'scans', 'scans', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608603000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '95894f3114', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C971', 'labels', 'labels', '99.9', '30d', 'Asia/Kolkata', 0, 'U1', 1795608615000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '6ef1274ab0', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3097', 'scans', 'scans', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608603000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '00ab1e63c5', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '30971', 'labels', 'labels', '99.9', '30d', 'Pacific/Auckland', 0, '2001', 1795608615000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, '1f28d3bc98', NULL);
INSERT INTO public.slos VALUES ('slack:T1', 'C90', 'parcels', 'parcels', '99.9', '30d', 'Asia/Kolkata', 2, 'U1', 1795615816000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'afbaacb280', NULL);
INSERT INTO public.slos VALUES ('discord:1001', '3090', 'parcels', 'parcels', '99.9', '30d', 'Pacific/Auckland', 2, '2001', 1795616726000, 0, 1, '[]', NULL, NULL, NULL, NULL, NULL, 'ce74098f42', NULL);


--
-- Data for Name: terms; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.terms VALUES ('slack:T1', 'gandalf', 'gandalf', 'our login proxy', 'U1', 1795507500000);
INSERT INTO public.terms VALUES ('discord:1001', 'gandalf', 'gandalf', 'our login proxy', '2001', 1795507500000);


--
-- Data for Name: threads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.threads VALUES ('discord:1001', '3001', '4001', '{"version":3}', 1795507500000);
INSERT INTO public.threads VALUES ('discord:1001', '3010', '4011', '{"version":3,"review":"old.fIiIfTeCoILu"}', 1795522200000);
INSERT INTO public.threads VALUES ('discord:1001', '3010', '4012', '{"version":3,"review":"old.5ii4UUXKPPJg"}', 1795522200000);
INSERT INTO public.threads VALUES ('discord:1001', '3010', '4013', '{"version":3}', 1795522200000);
INSERT INTO public.threads VALUES ('discord:1001', '3020', '420', '{"version":3,"review":"old.xqeGA_4WkM_6"}', 1795525200000);
INSERT INTO public.threads VALUES ('discord:1001', '3050', '450', '{"version":3,"review":"old.P1fA-iJMEMbM","subject":{"told":[]}}', 1795525200000);
INSERT INTO public.threads VALUES ('discord:1001', '3060', '460', '{"version":3,"subject":{"told":[]}}', 1795532400000);
INSERT INTO public.threads VALUES ('discord:1001', '3061', '461', '{"version":3,"review":"old.rOOHfTEFKf4O","subject":{"told":[]},"term":{"ids":[],"shown":[],"isGuess":true}}', 1795532400000);
INSERT INTO public.threads VALUES ('discord:1001', '3061', '462', '{"version":3,"review":"old.xQ0tm1QwZrlT","subject":{"zone":"UTC","told":[]}}', 1795532400000);
INSERT INTO public.threads VALUES ('discord:1001', '3070', '470', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"AQOMC-1oKaQ4"}},"answered":"postmortem","review":"N5Bz9gxpPVxQ","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=AQOMC-1oKaQ4","pdR6QxHX":"1:slo.publish?incident=id:pVdaF8AVqUey","JiEhxTcr":"1:slo.write?incident=id:pVdaF8AVqUey&for=postmortem&act=edit","WWDwH22-":"1:slo.write?incident=id:pVdaF8AVqUey&for=postmortem&act=afresh","DDpneH64":"1:slo.write?incident=id:pVdaF8AVqUey&for=postmortem&act=own-words"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608618000}}', 1795608018000);
INSERT INTO public.threads VALUES ('discord:1001', '3070', '471', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"wlOeLPbaWVyJ"}},"answered":"decision","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=wlOeLPbaWVyJ"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608621000}}', 1795608021000);
INSERT INTO public.threads VALUES ('discord:1001', '30701', '472', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"w1ariCCqmt1y"}},"answered":"review-lines","review":"-oaMsEcNWKmg","lastReply":{"tokens":{"inmIkP6T":"1:slo.answer-suggestion?suggestion=3ktNCqUAeOPg&update=yes","451HJig8":"1:slo.answer-suggestion?suggestion=3ktNCqUAeOPg&update=no"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608630000}}', 1795608030000);
INSERT INTO public.threads VALUES ('discord:1001', '30702', '473', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"ibqZEn7k7tzJ"}},"answered":"review-lines","review":"SwVpnxAN0TGc","lastReply":{"tokens":{"XCVQ0o7W":"1:slo.answer-hold?hold=knlpLvtyG1SN&failing=yes","ZmCLup8i":"1:slo.answer-hold?hold=knlpLvtyG1SN&failing=no"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608639000}}', 1795608039000);
INSERT INTO public.threads VALUES ('discord:1001', '3080', '480', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"M5sda-eqcdg4"}},"answered":"incident","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=M5sda-eqcdg4","EuoS6s59":"1:slo.log-form?incident=id:FmS-Jz3XVUx_","7m4tBlIx":"1:slo.show?name=ingest"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608608000},"review":"LYYWShkuT3JN"}', 1795608008000);
INSERT INTO public.threads VALUES ('discord:1001', '3080', '481', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"SD2yMpIrYdsC"}},"answered":"review-lines","review":"wGDRgdEA7ikn","lastReply":{"tokens":{"inmIkP6T":"1:slo.answer-suggestion?suggestion=rXp8ZTktZQOD&update=yes","451HJig8":"1:slo.answer-suggestion?suggestion=rXp8ZTktZQOD&update=no"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608610000}}', 1795608010000);
INSERT INTO public.threads VALUES ('discord:1001', '3090', '490', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"RXJ7xcSrshHf"}},"answered":"slo","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=RXJ7xcSrshHf"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608723000}}', 1795608123000);
INSERT INTO public.threads VALUES ('discord:1001', '3090', '491', '{"version":3,"answered":"stored-documents","review":"O2yHlFSPTa6D","lastReply":{"tokens":{"flYIq2EA":"1:nines.remove-document?id=66013dc1ea85"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608747000}}', 1795608147000);
INSERT INTO public.threads VALUES ('discord:1001', '3090', '492', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"Sdl3zgpBy8Au"}},"answered":"review-lines","review":"8V-7568vJmWi","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=Sdl3zgpBy8Au"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608756000}}', 1795608156000);
INSERT INTO public.threads VALUES ('discord:1001', '30901', '495', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"Q1ya-Uqh2KxW"}},"answered":"review-lines","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=Q1ya-Uqh2KxW"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608777000},"review":"Tu99b16x1G5-"}', 1795608177000);
INSERT INTO public.threads VALUES ('discord:1001', '30901', '496', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"PCwzEulhrZxi"}},"answered":"incident","review":"Tu99b16x1G5-","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=PCwzEulhrZxi","EuoS6s59":"1:slo.log-form?incident=id:z_umOw2gonja","7m4tBlIx":"1:slo.show?name=refunds"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608783000}}', 1795608183000);
INSERT INTO public.threads VALUES ('discord:1001', '30901', '498', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"EV6Lsg507SUo"}},"answered":"sharing","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=EV6Lsg507SUo"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608810000}}', 1795608210000);
INSERT INTO public.threads VALUES ('discord:1001', '30902', '493', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"mNGmnDIGTw3f"}},"answered":"review-lines","lastReply":{"tokens":{"EuoS6s59":"1:slo.change-action?line=id:6o-MtF_QSlVY","8BU0auNW":"1:slo.undo?change=mNGmnDIGTw3f"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608762000},"review":"BYdUQX5Ph4nu"}', 1795608162000);
INSERT INTO public.threads VALUES ('discord:1001', '30902', '494', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"qOfk87MBzHsm"}},"answered":"sharing","review":"umKP3tYSmjWh","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=qOfk87MBzHsm"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608768000}}', 1795608168000);
INSERT INTO public.threads VALUES ('discord:1001', '30903', '497', '{"version":3,"answered":"sharing","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=vjCKN1w8ew2W"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608798000},"review":"ptL5iLozQSMi","undo":{"command":"slo","form":"undo","raw":{"change":"vjCKN1w8ew2W"}}}', 1795608198000);
INSERT INTO public.threads VALUES ('discord:1001', '30904', '499', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"ViWNYU-j83ed"}},"answered":"slo-policy","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=ViWNYU-j83ed"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608813000}}', 1795608213000);
INSERT INTO public.threads VALUES ('discord:1001', '30904', '501', '{"version":3,"answered":"refusal","namedDay":{"day":"2026-11-26"},"lastReply":{"tokens":{},"awaits":{"call":{"command":"slo","form":"tell","raw":{"name":"refunds"}},"option":"when"},"isPrivate":true,"waitsFor":"2001","waitsUntil":1795608822000}}', 1795608222000);
INSERT INTO public.threads VALUES ('discord:1001', '30905', '500', '{"version":3,"answered":"refusal","namedDay":{"day":"2026-11-26"}}', 1795608216000);
INSERT INTO public.threads VALUES ('discord:1001', '30906', '502', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"xVU6Bm5M_Hrt"}},"answered":"postmortem","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=xVU6Bm5M_Hrt","pdR6QxHX":"1:slo.publish?incident=id:6XskmKEJIg3k","JiEhxTcr":"1:slo.write?incident=id:6XskmKEJIg3k&for=postmortem&act=edit","u90k1N2k":"1:slo.share?incident=id:6XskmKEJIg3k&postmortem=yes","WWDwH22-":"1:slo.write?incident=id:6XskmKEJIg3k&for=postmortem&act=afresh","DDpneH64":"1:slo.write?incident=id:6XskmKEJIg3k&for=postmortem&act=own-words"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795608807000},"review":"F6GeRhWChCGR"}', 1795608207000);
INSERT INTO public.threads VALUES ('discord:1001', '3097', '970', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"yGHbdZOf4ICD"}},"answered":"slo","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=yGHbdZOf4ICD"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795609203000}}', 1795608603000);
INSERT INTO public.threads VALUES ('discord:1001', '3097', '971', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"SOEzjoi8dgjs"}},"answered":"incident","review":"t-HZiAf-wsWu","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=SOEzjoi8dgjs","EuoS6s59":"1:slo.log-form?incident=id:mIhejFzftEZU","7m4tBlIx":"1:slo.show?name=scans"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795609206000}}', 1795608606000);
INSERT INTO public.threads VALUES ('discord:1001', '3097', '972', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"9-MLKOSMJRbj"}},"answered":"error-budget","review":"tD5tKeV3WFV3","namedDay":{"day":"2026-11-25"},"interview":{"until":1795695012000,"assumed":{},"asked":"end","skipped":[],"missing":6,"ignored":0},"lastReply":{"tokens":{"ZajRjZks":"1:slo.edit?end=running&phase=1&incident=id:EpIb2z4Ws8HC:ODKQEB&asks=yes","Quk7m7d9":"1!slo.interview?skip=end","_pqhowfH":"1:slo.interview?form=yes","8wR4AwqV":"1:slo.log-form?incident=id:EpIb2z4Ws8HC","jHHSpo37":"1:slo.exclude?incident=id:EpIb2z4Ws8HC:ODKQEB"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795609212000}}', 1795608612000);
INSERT INTO public.threads VALUES ('discord:1001', '3097', '974', '{"version":3,"answered":"error-budget","about":{"command":"slo","form":"deploy","raw":{"name":"scans"}},"lastReply":{"tokens":{"8wR4AwqV":"1:slo.log-form?incident=id:EpIb2z4Ws8HC","jHHSpo37":"1:slo.exclude?incident=id:EpIb2z4Ws8HC:ODKQEB","zmA3dBNW":"1:slo.override?name=scans"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795609218000}}', 1795608618000);
INSERT INTO public.threads VALUES ('discord:1001', '3097', '976', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"SthjJLHAEUAA"}},"answered":"error-budget","review":"voMrwl_yY5W3","namedDay":{"day":"2026-11-25"},"interview":{"until":1795695009000,"assumed":{"share":"1/1"},"asked":"share","skipped":[],"missing":5,"ignored":0},"lastReply":{"tokens":{"7grpPBuQ":"1:slo.answer-review?share=100%25&incident=id:ieAlQrKQmOxz:pOWw48","Quk7m7d9":"1!slo.interview?skip=share","_pqhowfH":"1:slo.interview?form=yes","8wR4AwqV":"1:slo.confirm?incident=id:ieAlQrKQmOxz:pOWw48&whole=yes","jHHSpo37":"1:slo.exclude?incident=id:ieAlQrKQmOxz:pOWw48"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795609209000}}', 1795608609000);
INSERT INTO public.threads VALUES ('discord:1001', '30971', '973', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"vn-o_RgUadL5"}},"answered":"slo","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=vn-o_RgUadL5"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795609215000}}', 1795608615000);
INSERT INTO public.threads VALUES ('discord:1001', '30971', '975', '{"version":3,"answered":"error-budget","about":{"command":"slo","form":"deploy","raw":{"name":"labels"}},"lastReply":{"tokens":{"XCVQ0o7W":"1:slo.answer-hold?hold=xpU1LJASH8iL&failing=yes","ZmCLup8i":"1:slo.answer-hold?hold=xpU1LJASH8iL&failing=no","7m4tBlIx":"1:slo.show?name=labels"},"isPrivate":false,"waitsFor":"2001","waitsUntil":1795609221000}}', 1795608621000);
INSERT INTO public.threads VALUES ('slack:T1', 'C1', '1795507400.000100', '{"version":3}', 1795507500000);
INSERT INTO public.threads VALUES ('slack:T1', 'C10', '1795522200.000101', '{"version":3,"review":"old.oA-IlVk206N6"}', 1795522200000);
INSERT INTO public.threads VALUES ('slack:T1', 'C10', '1795522200.000102', '{"version":3,"review":"old.EIGb2lkNCMPL"}', 1795522200000);
INSERT INTO public.threads VALUES ('slack:T1', 'C10', '1795522200.000103', '{"version":3}', 1795522200000);
INSERT INTO public.threads VALUES ('slack:T1', 'C40', '1795525200.000100', '{"version":3,"review":"old.PuSphnYUsQll"}', 1795525200000);
INSERT INTO public.threads VALUES ('slack:T1', 'C50', '450', '{"version":3,"review":"old.OZONAzrFWJjI","subject":{"told":[]}}', 1795525200000);
INSERT INTO public.threads VALUES ('slack:T1', 'C60', '460', '{"version":3,"subject":{"told":[]}}', 1795532400000);
INSERT INTO public.threads VALUES ('slack:T1', 'C61', '461', '{"version":3,"review":"old.lhOuES3-O15x","subject":{"told":[]},"term":{"ids":[],"shown":[],"isGuess":true}}', 1795532400000);
INSERT INTO public.threads VALUES ('slack:T1', 'C61', '462', '{"version":3,"review":"old.TTJ4mUsaRlN0","subject":{"zone":"UTC","told":[]}}', 1795532400000);
INSERT INTO public.threads VALUES ('slack:T1', 'C70', '470', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"WEWwJ1GOcg4Y"}},"answered":"postmortem","review":"MxDGD9fxExJx","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=WEWwJ1GOcg4Y","pdR6QxHX":"1:slo.publish?incident=id:sJtQ88RsSJ9W","JiEhxTcr":"1:slo.write?incident=id:sJtQ88RsSJ9W&for=postmortem&act=edit","WWDwH22-":"1:slo.write?incident=id:sJtQ88RsSJ9W&for=postmortem&act=afresh","DDpneH64":"1:slo.write?incident=id:sJtQ88RsSJ9W&for=postmortem&act=own-words"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608618000}}', 1795608018000);
INSERT INTO public.threads VALUES ('slack:T1', 'C70', '471', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"doTxcBL4UtWM"}},"answered":"decision","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=doTxcBL4UtWM"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608621000}}', 1795608021000);
INSERT INTO public.threads VALUES ('slack:T1', 'C701', '472', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"kNj8nMxjus2f"}},"answered":"review-lines","review":"DlXkd2WLQQXk","lastReply":{"tokens":{"inmIkP6T":"1:slo.answer-suggestion?suggestion=CEqBMRwGbGvn&update=yes","451HJig8":"1:slo.answer-suggestion?suggestion=CEqBMRwGbGvn&update=no"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608630000}}', 1795608030000);
INSERT INTO public.threads VALUES ('slack:T1', 'C702', '473', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"SzpQxDYY26jX"}},"answered":"review-lines","review":"17i4r-5N0tzs","lastReply":{"tokens":{"XCVQ0o7W":"1:slo.answer-hold?hold=8aFm_o_xL9XF&failing=yes","ZmCLup8i":"1:slo.answer-hold?hold=8aFm_o_xL9XF&failing=no"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608639000}}', 1795608039000);
INSERT INTO public.threads VALUES ('slack:T1', 'C80', '480', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"_XnSLJSSQJht"}},"answered":"incident","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=_XnSLJSSQJht","EuoS6s59":"1:slo.log-form?incident=id:RFXBXkqYMeUv","7m4tBlIx":"1:slo.show?name=ingest"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608603000},"review":"CrHo_EYTdhO7"}', 1795608003000);
INSERT INTO public.threads VALUES ('slack:T1', 'C80', '481', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"tYvTy2XYLNXg"}},"answered":"review-lines","review":"xzh0Y7M5jQk3","lastReply":{"tokens":{"inmIkP6T":"1:slo.answer-suggestion?suggestion=0ftQ2lxypNBP&update=yes","451HJig8":"1:slo.answer-suggestion?suggestion=0ftQ2lxypNBP&update=no"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608605000}}', 1795608005000);
INSERT INTO public.threads VALUES ('slack:T1', 'C90', '490', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"poaFRl8utAeH"}},"answered":"slo","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=poaFRl8utAeH"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608723000}}', 1795608123000);
INSERT INTO public.threads VALUES ('slack:T1', 'C90', '491', '{"version":3,"answered":"stored-documents","review":"9iWB7P4Z2Lr2","lastReply":{"tokens":{"flYIq2EA":"1:nines.remove-document?id=c75e61944807"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608747000}}', 1795608147000);
INSERT INTO public.threads VALUES ('slack:T1', 'C90', '492', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"bs4wgEV3G97S"}},"answered":"review-lines","review":"KtHxUO238aa9","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=bs4wgEV3G97S"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608756000}}', 1795608156000);
INSERT INTO public.threads VALUES ('slack:T1', 'C901', '495', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"x22grCEmRwo7"}},"answered":"review-lines","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=x22grCEmRwo7"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608777000},"review":"msFSczDBTSj_"}', 1795608177000);
INSERT INTO public.threads VALUES ('slack:T1', 'C901', '496', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"0iZ6w6rIM6oQ"}},"answered":"incident","review":"msFSczDBTSj_","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=0iZ6w6rIM6oQ","EuoS6s59":"1:slo.log-form?incident=id:W6WqxP_gPqiL","7m4tBlIx":"1:slo.show?name=refunds"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608783000}}', 1795608183000);
INSERT INTO public.threads VALUES ('slack:T1', 'C901', '498', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"ahAlnipMcRRb"}},"answered":"sharing","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=ahAlnipMcRRb"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608810000}}', 1795608210000);
INSERT INTO public.threads VALUES ('slack:T1', 'C902', '493', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"6L2Ybub78Sjl"}},"answered":"review-lines","lastReply":{"tokens":{"EuoS6s59":"1:slo.change-action?line=id:aD816az4YQgh","8BU0auNW":"1:slo.undo?change=6L2Ybub78Sjl"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608762000},"review":"rmE-dwdXAPvb"}', 1795608162000);
INSERT INTO public.threads VALUES ('slack:T1', 'C902', '494', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"Bz9Kux4jN4Mk"}},"answered":"sharing","review":"G2Ey3QZ7hxwT","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=Bz9Kux4jN4Mk"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608768000}}', 1795608168000);
INSERT INTO public.threads VALUES ('slack:T1', 'C903', '497', '{"version":3,"answered":"sharing","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=w2S83ZdFBlYC"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608798000},"review":"zHyPMqGWyf3y","undo":{"command":"slo","form":"undo","raw":{"change":"w2S83ZdFBlYC"}}}', 1795608198000);
INSERT INTO public.threads VALUES ('slack:T1', 'C904', '499', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"sjYes2VG25ri"}},"answered":"slo-policy","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=sjYes2VG25ri"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608813000}}', 1795608213000);
INSERT INTO public.threads VALUES ('slack:T1', 'C904', '501', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"AKD9nKWHfEJR"}},"answered":"review-lines","review":"E2PEky021ExM","namedDay":{"day":"2026-11-25"},"interview":{"until":1795694622000,"assumed":{"share":"1/1"},"asked":"share","skipped":[],"missing":5,"ignored":0},"lastReply":{"tokens":{"XCVQ0o7W":"1:slo.answer-hold?hold=W7qnQoeriz56&failing=yes&share=100%25","ZmCLup8i":"1:slo.answer-hold?hold=W7qnQoeriz56&failing=no"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608822000},"openTrouble":{"command":"slo","form":"answer-hold","raw":{"hold":"W7qnQoeriz56","failing":"yes","share":"100%"}}}', 1795608222000);
INSERT INTO public.threads VALUES ('slack:T1', 'C905', '500', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"0hFlkBUTeyZZ"}},"answered":"timeline","review":"zhNjNRPA7FD-","namedDay":{"day":"2026-11-25"},"interview":{"until":1795694616000,"assumed":{},"asked":"slo","skipped":[],"missing":5,"ignored":0},"lastReply":{"tokens":{"hQ99xDkQ":"1:slo.edit?move=Café&incident=id:CARhwDKKrNs0:da5C8G&asks=yes","HBaK2wDS":"1:slo.edit?move=orders&incident=id:CARhwDKKrNs0:da5C8G&asks=yes","T9wduM7v":"1:slo.edit?move=refunds&incident=id:CARhwDKKrNs0:da5C8G&asks=yes","5vCh-7Q8":"1:slo.edit?move=vault&incident=id:CARhwDKKrNs0:da5C8G&asks=yes","Quk7m7d9":"1!slo.interview?skip=slo","_pqhowfH":"1:slo.interview?form=yes","8wR4AwqV":"1:slo.confirm?incident=id:CARhwDKKrNs0:da5C8G&whole=yes","jHHSpo37":"1:slo.exclude?incident=id:CARhwDKKrNs0:da5C8G"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608816000}}', 1795608216000);
INSERT INTO public.threads VALUES ('slack:T1', 'C906', '502', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"OOf37fsOm5t2"}},"answered":"postmortem","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=OOf37fsOm5t2","pdR6QxHX":"1:slo.publish?incident=id:8pT5qLk4C7dF","JiEhxTcr":"1:slo.write?incident=id:8pT5qLk4C7dF&for=postmortem&act=edit","u90k1N2k":"1:slo.share?incident=id:8pT5qLk4C7dF&postmortem=yes","WWDwH22-":"1:slo.write?incident=id:8pT5qLk4C7dF&for=postmortem&act=afresh","DDpneH64":"1:slo.write?incident=id:8pT5qLk4C7dF&for=postmortem&act=own-words"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795608807000},"review":"MQX10VvBcNpN"}', 1795608207000);
INSERT INTO public.threads VALUES ('slack:T1', 'C97', '970', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"CIvGOG8IBMjm"}},"answered":"slo","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=CIvGOG8IBMjm"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795609203000}}', 1795608603000);
INSERT INTO public.threads VALUES ('slack:T1', 'C97', '971', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"YiBKDCYDeO6G"}},"answered":"incident","review":"5Jpv7Y785hEf","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=YiBKDCYDeO6G","EuoS6s59":"1:slo.log-form?incident=id:GNZYzPx5qLwX","7m4tBlIx":"1:slo.show?name=scans"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795609206000}}', 1795608606000);
INSERT INTO public.threads VALUES ('slack:T1', 'C97', '972', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"yXdUh8ilnyne"}},"answered":"error-budget","review":"Anm5nRggDl58","namedDay":{"day":"2026-11-25"},"interview":{"until":1795695012000,"assumed":{},"asked":"end","skipped":[],"missing":6,"ignored":0},"lastReply":{"tokens":{"ZajRjZks":"1:slo.edit?end=running&phase=1&incident=id:dM1V1WFcZs7o:ODKQEB&asks=yes","Quk7m7d9":"1!slo.interview?skip=end","_pqhowfH":"1:slo.interview?form=yes","8wR4AwqV":"1:slo.log-form?incident=id:dM1V1WFcZs7o","jHHSpo37":"1:slo.exclude?incident=id:dM1V1WFcZs7o:ODKQEB"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795609212000}}', 1795608612000);
INSERT INTO public.threads VALUES ('slack:T1', 'C97', '974', '{"version":3,"answered":"error-budget","about":{"command":"slo","form":"deploy","raw":{"name":"scans"}},"lastReply":{"tokens":{"8wR4AwqV":"1:slo.log-form?incident=id:dM1V1WFcZs7o","jHHSpo37":"1:slo.exclude?incident=id:dM1V1WFcZs7o:ODKQEB","zmA3dBNW":"1:slo.override?name=scans"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795609218000}}', 1795608618000);
INSERT INTO public.threads VALUES ('slack:T1', 'C97', '976', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"LXbUN59BFTQV"}},"answered":"error-budget","review":"Lx1D3chKdH6B","namedDay":{"day":"2026-11-25"},"interview":{"until":1795695009000,"assumed":{"share":"1/1"},"asked":"share","skipped":[],"missing":5,"ignored":0},"lastReply":{"tokens":{"7grpPBuQ":"1:slo.answer-review?share=100%25&incident=id:aE0KDNAC64Ul:pOWw48","Quk7m7d9":"1!slo.interview?skip=share","_pqhowfH":"1:slo.interview?form=yes","8wR4AwqV":"1:slo.confirm?incident=id:aE0KDNAC64Ul:pOWw48&whole=yes","jHHSpo37":"1:slo.exclude?incident=id:aE0KDNAC64Ul:pOWw48"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795609209000}}', 1795608609000);
INSERT INTO public.threads VALUES ('slack:T1', 'C971', '973', '{"version":3,"undo":{"command":"slo","form":"undo","raw":{"change":"Bk61NGEVS93L"}},"answered":"slo","lastReply":{"tokens":{"8BU0auNW":"1:slo.undo?change=Bk61NGEVS93L"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795609215000}}', 1795608615000);
INSERT INTO public.threads VALUES ('slack:T1', 'C971', '975', '{"version":3,"answered":"error-budget","about":{"command":"slo","form":"deploy","raw":{"name":"labels"}},"lastReply":{"tokens":{"XCVQ0o7W":"1:slo.answer-hold?hold=N51X4N6HC-Uo&failing=yes","ZmCLup8i":"1:slo.answer-hold?hold=N51X4N6HC-Uo&failing=no","7m4tBlIx":"1:slo.show?name=labels"},"isPrivate":false,"waitsFor":"U1","waitsUntil":1795609221000}}', 1795608621000);


--
-- Data for Name: tokens; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tokens VALUES ('slack:T1', 'dfc46313f30e975e883608c08bbaa3c85ff9e4daed850c9b1d1d07a1332e8a55', 'C9', 'U1', 1795528800000, NULL, NULL, NULL, NULL);
INSERT INTO public.tokens VALUES ('discord:1001', '7148af3a4f7c3ffc10e810356bc12c478428be2328ea5959fdb534b2aab814c4', '3009', '2001', 1795528800000, NULL, NULL, NULL, NULL);
INSERT INTO public.tokens VALUES ('slack:T1', '692d7ed36664f2bdd8b27219510f23e88e537191c8659a26070864d7695c684d', 'C90', 'U1', 1795615825000, 'alerts', 'unknown-slo', 'LabelsDown, slo=labels', 1795616725000);
INSERT INTO public.tokens VALUES ('discord:1001', '74e3996a253ec872c1bc4be35335f6fc88e0ceb8a93ae048b0b7ae72bb7dea40', '3090', '2001', 1795616735000, 'alerts', 'unknown-slo', 'LabelsDown, slo=labels', 1795617635000);


--
-- Data for Name: trackers; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trackers VALUES ('slack:T1', 'C9', 'https://github.com/acme/shop/issues/new', 'U1');
INSERT INTO public.trackers VALUES ('discord:1001', '3009', 'https://github.com/acme/shop/issues/new', '2001');


--
-- Data for Name: unchecked_threads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.unchecked_threads VALUES ('discord:1001', '3010', '4011');
INSERT INTO public.unchecked_threads VALUES ('discord:1001', '3010', '4012');
INSERT INTO public.unchecked_threads VALUES ('discord:1001', '3020', '420');


--
-- Data for Name: uploads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.uploads VALUES ('slack:T1', 'C10', 'Ey9O6r6SD5pARMwQ', 1795522200000, 'Service,Start,End
payments,03/11/2026 10:00,03/11/2026 10:20
');
INSERT INTO public.uploads VALUES ('discord:1001', '3010', 'Ey9O6r6SD5pARMwQ', 1795522200000, 'Service,Start,End
payments,03/11/2026 10:00,03/11/2026 10:20
');


--
-- Data for Name: watch_cursors; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.watch_cursors VALUES ('discord:1001', '3010', '', NULL, 0, 1795597201000, 1795597201000, 1795597201000, NULL, 1795597201000, NULL, 1);
INSERT INTO public.watch_cursors VALUES ('slack:T1', 'C10', '', NULL, 0, 1795597201000, 1795597201000, 1795597201000, NULL, 1795597201000, NULL, 1);


--
-- Data for Name: watch_stops; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.watch_stops VALUES ('discord:1001', '3010', 1795590000000, 1795597200000);
INSERT INTO public.watch_stops VALUES ('slack:T1', 'C10', 1795590000000, 1795597200000);


--
-- Data for Name: watches; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.watches VALUES ('discord:1001', '3010', 'team', 'on', '2001', '3010', 'Europe/Berlin', NULL, 1795597200000, 1795597200000, 1795597200000, 0);
INSERT INTO public.watches VALUES ('slack:T1', 'C10', 'team', 'on', 'U1', 'C10', 'Europe/Berlin', NULL, 1795597200000, 1795597200000, 1795597200000, 0);


--
-- Data for Name: weekly_posts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.weekly_posts VALUES ('slack:T1', 'C9', 'slo-weekly', 'mon', '09:00', 'Europe/Berlin', 'U1', 1796025600000, 0, 0, NULL, 0);
INSERT INTO public.weekly_posts VALUES ('discord:1001', '3009', 'slo-weekly', 'mon', '09:00', 'Europe/Berlin', '2001', 1796025600000, 0, 0, NULL, 0);


--
-- Name: alerts alerts_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.alerts
    ADD CONSTRAINT alerts_key PRIMARY KEY (workspace, id);


--
-- Name: answers answers_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.answers
    ADD CONSTRAINT answers_key PRIMARY KEY (workspace, post, person);


--
-- Name: breakdowns breakdowns_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.breakdowns
    ADD CONSTRAINT breakdowns_key PRIMARY KEY (workspace, slo, starts_at);


--
-- Name: calls calls_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.calls
    ADD CONSTRAINT calls_key PRIMARY KEY (workspace, hash);


--
-- Name: cards cards_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.cards
    ADD CONSTRAINT cards_key PRIMARY KEY (workspace, kind, owner, key);


--
-- Name: changes changes_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.changes
    ADD CONSTRAINT changes_key PRIMARY KEY (workspace, change, nth);


--
-- Name: claims claims_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.claims
    ADD CONSTRAINT claims_key PRIMARY KEY (workspace, key);


--
-- Name: documents documents_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.documents
    ADD CONSTRAINT documents_key PRIMARY KEY (workspace, id);


--
-- Name: forgotten_people forgotten_people_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.forgotten_people
    ADD CONSTRAINT forgotten_people_key PRIMARY KEY (workspace, hash);


--
-- Name: freezes freezes_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.freezes
    ADD CONSTRAINT freezes_key PRIMARY KEY (workspace, id);


--
-- Name: holds holds_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.holds
    ADD CONSTRAINT holds_key PRIMARY KEY (workspace, id);


--
-- Name: homes homes_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.homes
    ADD CONSTRAINT homes_key PRIMARY KEY (workspace, place);


--
-- Name: installations installations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.installations
    ADD CONSTRAINT installations_pkey PRIMARY KEY (workspace);


--
-- Name: leases leases_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.leases
    ADD CONSTRAINT leases_key PRIMARY KEY (workspace, name);


--
-- Name: lines lines_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.lines
    ADD CONSTRAINT lines_key PRIMARY KEY (workspace, id);


--
-- Name: messages messages_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.messages
    ADD CONSTRAINT messages_key PRIMARY KEY (workspace, room, id);


--
-- Name: missed_talk missed_talk_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.missed_talk
    ADD CONSTRAINT missed_talk_key PRIMARY KEY (workspace, place, starts_at);


--
-- Name: muted muted_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.muted
    ADD CONSTRAINT muted_key PRIMARY KEY (workspace, place);


--
-- Name: overrides overrides_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.overrides
    ADD CONSTRAINT overrides_key PRIMARY KEY (workspace, id);


--
-- Name: past_readings past_readings_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.past_readings
    ADD CONSTRAINT past_readings_key PRIMARY KEY (workspace, place);


--
-- Name: people people_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.people
    ADD CONSTRAINT people_key PRIMARY KEY (workspace, person);


--
-- Name: places places_by_place; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.places
    ADD CONSTRAINT places_by_place PRIMARY KEY (workspace, place);


--
-- Name: policies policies_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.policies
    ADD CONSTRAINT policies_key PRIMARY KEY (workspace, place);


--
-- Name: postmortems postmortems_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.postmortems
    ADD CONSTRAINT postmortems_key PRIMARY KEY (workspace, id);


--
-- Name: posts posts_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.posts
    ADD CONSTRAINT posts_key PRIMARY KEY (workspace, id);


--
-- Name: posts posts_once; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.posts
    ADD CONSTRAINT posts_once UNIQUE (workspace, place, key);


--
-- Name: removals removals_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.removals
    ADD CONSTRAINT removals_key PRIMARY KEY (workspace);


--
-- Name: reports reports_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reports
    ADD CONSTRAINT reports_key PRIMARY KEY (workspace, id);


--
-- Name: review_cards review_cards_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.review_cards
    ADD CONSTRAINT review_cards_key PRIMARY KEY (workspace, place, id);


--
-- Name: review_incidents review_incidents_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.review_incidents
    ADD CONSTRAINT review_incidents_key PRIMARY KEY (workspace, id);


--
-- Name: reviews reviews_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reviews
    ADD CONSTRAINT reviews_key PRIMARY KEY (workspace, id);


--
-- Name: schedules schedules_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.schedules
    ADD CONSTRAINT schedules_key PRIMARY KEY (workspace, place);


--
-- Name: sharing sharing_by_place; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sharing
    ADD CONSTRAINT sharing_by_place PRIMARY KEY (workspace, place);


--
-- Name: slos slos_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.slos
    ADD CONSTRAINT slos_key PRIMARY KEY (workspace, place, key);


--
-- Name: bad_news suggestions_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bad_news
    ADD CONSTRAINT suggestions_key PRIMARY KEY (workspace, id);


--
-- Name: terms terms_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.terms
    ADD CONSTRAINT terms_key PRIMARY KEY (workspace, key);


--
-- Name: threads threads_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.threads
    ADD CONSTRAINT threads_key PRIMARY KEY (workspace, place, thread);


--
-- Name: tokens tokens_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_key PRIMARY KEY (workspace, hash);


--
-- Name: trackers trackers_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trackers
    ADD CONSTRAINT trackers_key PRIMARY KEY (workspace, place);


--
-- Name: unchecked_threads unchecked_threads_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.unchecked_threads
    ADD CONSTRAINT unchecked_threads_key PRIMARY KEY (workspace, place, thread);


--
-- Name: uploads uploads_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.uploads
    ADD CONSTRAINT uploads_key PRIMARY KEY (workspace, place, id);


--
-- Name: watch_cursors watch_cursors_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.watch_cursors
    ADD CONSTRAINT watch_cursors_key PRIMARY KEY (workspace, place, thread);


--
-- Name: watch_stops watch_stops_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.watch_stops
    ADD CONSTRAINT watch_stops_key PRIMARY KEY (workspace, place, starts_at);


--
-- Name: watches watches_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.watches
    ADD CONSTRAINT watches_key PRIMARY KEY (workspace, place);


--
-- Name: weekly_posts weekly_posts_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.weekly_posts
    ADD CONSTRAINT weekly_posts_key PRIMARY KEY (workspace, place, kind);


--
-- Name: alerts_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX alerts_by_age ON public.alerts USING btree (at);


--
-- Name: alerts_by_slo; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX alerts_by_slo ON public.alerts USING btree (workspace, slo, id);


--
-- Name: answers_board; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX answers_board ON public.answers USING btree (workspace, place, at, person, correct);


--
-- Name: answers_of_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX answers_of_person ON public.answers USING btree (workspace, person, at);


--
-- Name: calls_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX calls_by_age ON public.calls USING btree (at);


--
-- Name: cards_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX cards_due ON public.cards USING btree (workspace, kind, owner, due);


--
-- Name: changes_by_action; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX changes_by_action ON public.changes USING btree (workspace, action) WHERE (action IS NOT NULL);


--
-- Name: changes_company_index3; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX changes_company_index3 ON public.changes USING btree (workspace, number);


--
-- Name: changes_index10; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX changes_index10 ON public.changes USING btree (workspace, place, sequence);


--
-- Name: changes_index11; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX changes_index11 ON public.changes USING btree (workspace, place, number);


--
-- Name: changes_index12; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX changes_index12 ON public.changes USING btree (workspace, incident);


--
-- Name: changes_index9; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX changes_index9 ON public.changes USING btree (workspace, sequence);


--
-- Name: claims_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX claims_by_age ON public.claims USING btree (at);


--
-- Name: installations_of_owner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX installations_of_owner ON public.installations USING btree (owner);


--
-- Name: joined_incidents; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX joined_incidents ON public.review_incidents USING btree (workspace, joined_into);


--
-- Name: lines_company_index4; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX lines_company_index4 ON public.lines USING btree (workspace, kind, is_done);


--
-- Name: lines_company_index5; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX lines_company_index5 ON public.lines USING btree (workspace, review, kind, is_done);


--
-- Name: lines_company_index6; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX lines_company_index6 ON public.lines USING btree (workspace, place, kind, is_done);


--
-- Name: lines_index6; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX lines_index6 ON public.lines USING btree (workspace, review);


--
-- Name: lines_index7; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX lines_index7 ON public.lines USING btree (workspace, place, kind);


--
-- Name: lines_index8; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX lines_index8 ON public.lines USING btree (workspace, shared_with);


--
-- Name: messages_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX messages_by_age ON public.messages USING btree (at);


--
-- Name: messages_by_thread; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX messages_by_thread ON public.messages USING btree (workspace, room, thread, nth);


--
-- Name: outages_from_alerts; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX outages_from_alerts ON public.review_incidents USING btree (ends_at) WHERE (told_by = 'alert'::text);


--
-- Name: postmortems_index14; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX postmortems_index14 ON public.postmortems USING btree (workspace, review);


--
-- Name: posts_claimed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX posts_claimed ON public.posts USING btree (claimed_at) WHERE (state = 'claimed'::text);


--
-- Name: posts_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX posts_due ON public.posts USING btree (retry_at) WHERE (state = 'due'::text);


--
-- Name: posts_of_place; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX posts_of_place ON public.posts USING btree (workspace, place, due_at);


--
-- Name: posts_to_edit; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX posts_to_edit ON public.posts USING btree (edit_at) WHERE (state = 'posted'::text);


--
-- Name: posts_to_reveal; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX posts_to_reveal ON public.posts USING btree (reveal_at) WHERE (state = 'posted'::text);


--
-- Name: review_cards_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_cards_due ON public.review_cards USING btree (due_at);


--
-- Name: review_cards_index13; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_cards_index13 ON public.review_cards USING btree (workspace, id);


--
-- Name: review_incidents_company_index0; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_incidents_company_index0 ON public.review_incidents USING btree (workspace, number);


--
-- Name: review_incidents_company_index1; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_incidents_company_index1 ON public.review_incidents USING btree (workspace, audience);


--
-- Name: review_incidents_company_index2; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_incidents_company_index2 ON public.review_incidents USING btree (workspace, audience, is_logged);


--
-- Name: review_incidents_index1; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_incidents_index1 ON public.review_incidents USING btree (workspace, slo, ends_at);


--
-- Name: review_incidents_index2; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_incidents_index2 ON public.review_incidents USING btree (workspace, place, number);


--
-- Name: review_incidents_index3; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_incidents_index3 ON public.review_incidents USING btree (workspace, review);


--
-- Name: review_incidents_index4; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX review_incidents_index4 ON public.review_incidents USING btree (workspace, told_in, is_logged);


--
-- Name: reviews_index0; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX reviews_index0 ON public.reviews USING btree (workspace, place, thread);


--
-- Name: schedules_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX schedules_due ON public.schedules USING btree (next_at);


--
-- Name: slos_by_id; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX slos_by_id ON public.slos USING btree (workspace, id);


--
-- Name: slos_shared; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX slos_shared ON public.slos USING btree (workspace) WHERE (shared = 1);


--
-- Name: suggestions_index5; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX suggestions_index5 ON public.bad_news USING btree (workspace, incident);


--
-- Name: threads_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX threads_by_age ON public.threads USING btree (at);


--
-- Name: tokens_by_hash; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX tokens_by_hash ON public.tokens USING btree (hash);


--
-- Name: watch_cursors_by_unread; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX watch_cursors_by_unread ON public.watch_cursors USING btree (unread_since);


--
-- Name: weekly_posts_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX weekly_posts_due ON public.weekly_posts USING btree (next_at);


--
-- Name: answers answers_post; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.answers
    ADD CONSTRAINT answers_post FOREIGN KEY (workspace, post) REFERENCES public.posts(workspace, id) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


